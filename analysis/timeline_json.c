/*
 * The Trace Event format, written event by event: a run of 4,096 ranks has millions of them.
 *
 * There are three processes: the ranks and their helpers, whose threads are ranks times buckets,
 * since calls of different buckets can overlap; and the rounds, whose threads are buckets. Rounds,
 * which may overlap each other, are asynchronous events. So are the messages, in a fourth process.
 *
 * Perfetto identifies a thread by its id alone, reserves 0, and takes a thread with the id of a
 * process for that process's main thread. Therefore no two processes or threads share an id.
 */
#include "analysis/timeline_json.h"

#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/results/round_table.h"
#include "analysis/results/run_servers.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/utf8.h"

enum { RANKS = 1, ROUNDS, HELPERS, MESSAGES, FIRST_THREAD };

/** @param rank  0 for the rounds  @param bucket  0 for the messages */
static int64_t thread_of(const struct pcs_run *run, int process, int rank, int bucket)
{
    const int64_t buckets = run->buckets, calls = run->summary.ranks * buckets;

    switch (process) {
    case RANKS:
        return FIRST_THREAD + rank * buckets + bucket;
    case ROUNDS:
        return FIRST_THREAD + calls + bucket;
    case HELPERS:
        return FIRST_THREAD + calls + buckets + rank * buckets + bucket;
    default:
        return FIRST_THREAD + 2 * calls + buckets + rank;
    }
}

/** Microseconds, rounded to nanoseconds: spans that follow each other still do. */
static double rounded(double time_s)
{
    return round(1e9 * time_s) / 1e3;
}

/** Begin with the name of a process, so that each event can begin with a comma. */
static void name_process(FILE *out, int process, const char *name)
{
    fprintf(out, "%s{\"ph\":\"M\",\"pid\":%d,\"name\":\"process_name\",\"args\":{\"name\":\"%s\"}}",
            process == RANKS ? "" : ",\n", process, name);
}

static void name_thread(FILE *out, const struct pcs_run *run, int process, int rank, int bucket)
{
    static const char *const prefixes[] = {
        [RANKS] = "", [HELPERS] = "helper of ", [MESSAGES] = "from "};

    fprintf(out,
            ",\n{\"ph\":\"M\",\"pid\":%d,\"tid\":%" PRId64 ",\"name\":\"thread_name\","
            "\"args\":{\"name\":\"",
            process, thread_of(run, process, rank, bucket));
    if (process == ROUNDS)
        fprintf(out, "bucket %d", bucket);
    else if (process == MESSAGES || run->buckets == 1)
        fprintf(out, "%srank %d", prefixes[process], rank);
    else
        fprintf(out, "%srank %d, bucket %d", prefixes[process], rank, bucket);
    fputs("\"}}", out);
}

/** A thread whose spans are being written. */
struct track {
    int process;
    int64_t thread;
    double end_us; /**< of its last span */
};

static void begin_tracks(FILE *out, const struct pcs_run *run, int process, int rank,
                         struct track *tracks)
{
    for (int bucket = 0; bucket < run->buckets; bucket++) {
        name_thread(out, run, process, rank, bucket);
        tracks[bucket] = (struct track){process, thread_of(run, process, rank, bucket), -INFINITY};
    }
}

/** Write a span up to its arguments. Viewers drop one that overlaps another, so it starts no
 * earlier than the previous one ends. They add start and duration as doubles, so the duration loses
 * a nanosecond where that sum would be too large. */
static void begin_span(FILE *out, struct track *track, const char *name, double begin_s,
                       double end_s)
{
    const double begin_us = fmax(rounded(begin_s), track->end_us);

    track->end_us = fmax(rounded(end_s), begin_us);
    double duration_ns = round(1e3 * (track->end_us - begin_us));
    while (begin_us + duration_ns / 1e3 > track->end_us)
        duration_ns = floor(nextafter(duration_ns, 0));
    fprintf(out,
            ",\n{\"ph\":\"X\",\"pid\":%d,\"tid\":%" PRId64
            ",\"name\":\"%s\",\"ts\":%.3f,\"dur\":%.3f,\"args\":{",
            track->process, track->thread, name, begin_us, duration_ns / 1e3);
}

static void put_span(FILE *out, struct track *track, const char *name, double begin_s, double end_s,
                     const struct pcs_step_row *row)
{
    static const char *const fates[] = {"taken", "lost", "left over"};

    begin_span(out, track, name, begin_s, end_s);
    fprintf(out, "\"step\":%" PRIu32 ",\"gradient\":\"%s\",\"taken_round\":%" PRId64, row->step,
            fates[row->taken_round < 0 ? -row->taken_round : 0], row->taken_round);
    if (row->taken_round >= 0)
        fprintf(out, ",\"staleness\":%" PRId64, row->taken_round - (int64_t)row->step);
    fputs("}}", out);
}

/** A span for each round, named after the rank's contribution. */
static void put_helper(const struct pcs_run *run, int rank, struct pcs_round_table *rounds,
                       struct track *tracks, FILE *out)
{
    static const char *const names[] = {
        [PCS_GAVE_NULL] = "null", [PCS_GAVE_STALE] = "stale", [PCS_GAVE_FRESH] = "fresh"};

    if (pcs_run_update_gradients(run) > 0) /* No helper takes part in an update for its rank. */
        return;
    for (size_t i = 0; i < rounds->n; i++) {
        const struct pcs_round_row *row = &rounds->items[i].row;
        if (i == 0)
            begin_tracks(out, run, HELPERS, rank, tracks);
        begin_span(out, &tracks[row->bucket], names[rounds->items[i].contribution],
                   fmin(row->start_s, row->end_s), row->end_s);
        fprintf(out, "\"round\":%" PRIu32 "}}", row->round);
    }
    pcs_round_table_next_rank(rounds);
}

static int put_steps(const struct pcs_run *run, struct pcs_round_table *rounds, FILE *out,
                     struct pcs_error *error)
{
    struct pcs_run_trace trace;
    struct pcs_step_row row;
    struct track *tracks = PCS_NEW(struct track, run->buckets);
    int rank = -1, rc = pcs_run_steps_open(run, &trace, error);

    while (rc >= 0 && (rc = pcs_run_next_step(&trace, &row)) > 0) {
        struct track *track = &tracks[row.bucket];
        if (row.rank != rank && rank >= 0)
            put_helper(run, rank, rounds, tracks, out);
        if (row.rank != rank)
            begin_tracks(out, run, RANKS, row.rank, tracks);
        rank = row.rank;
        if (row.taken_round == PCS_TAKEN_SKIPPED)
            continue;
        pcs_round_table_add_call(rounds, &row);
        if (row.compute_s > 0)
            put_span(out, track, "compute", row.arrive_s - row.compute_s, row.arrive_s, &row);
        put_span(out, track, "wait", row.arrive_s, row.return_s, &row);
    }
    if (rank >= 0)
        put_helper(run, rank, rounds, tracks, out);
    free(tracks);
    pcs_run_trace_close(&trace);
    return rc;
}

/** Write the inside of a JSON string. Bytes that are not UTF-8 become question marks. */
static void put_text(const char *text, FILE *out)
{
    while (*text) {
        const int length = pcs_utf8_length(text);
        if (length == 0)
            fputc('?', out);
        else if ((unsigned char)*text < 0x20 || *text == '"' || *text == '\\')
            fprintf(out, "\\u%04x", (unsigned)*text);
        else
            fwrite(text, 1, (size_t)length, out);
        text += length ? length : 1;
    }
}

/** Viewers put the asynchronous events of one name on one track, so the name is the sender's. */
static void put_message(const struct pcs_run *run, const struct pcs_message_row *row, uint64_t id,
                        FILE *out)
{
    for (int is_end = 0; is_end <= 1; is_end++) {
        fprintf(out,
                ",\n{\"ph\":\"%c\",\"cat\":\"message\",\"pid\":%d,\"tid\":%" PRId64
                ",\"id\":\"m%" PRIu64 "\",\"name\":\"from rank %d\",\"ts\":%.3f",
                is_end ? 'e' : 'b', MESSAGES, thread_of(run, MESSAGES, row->sender, 0), id,
                row->sender, rounded(is_end ? row->end_s : row->start_s));
        if (!is_end) {
            fprintf(out,
                    ",\"args\":{\"receiver\":%d,\"round\":%" PRIu32
                    ",\"bucket\":%d,\"bytes\":%" PRIu64 ",\"alone_us\":%.3f,\"kind\":\"",
                    row->receiver, row->round, row->bucket, row->bytes, rounded(row->alone_s));
            put_text(row->kind, out);
            fputs("\"}", out);
        }
        fputc('}', out);
    }
}

static int put_messages(const struct pcs_run *run, FILE *out, struct pcs_error *error)
{
    struct pcs_run_trace trace;
    struct pcs_message_row row;
    int rc = pcs_run_trace_open(run->path, PCS_MESSAGES_CSV, pcs_messages_columns, &trace, error);

    name_process(out, MESSAGES, "messages");
    for (int rank = 0; rank < run->summary.ranks; rank++)
        name_thread(out, run, MESSAGES, rank, 0);
    while (rc >= 0 && (rc = pcs_rows_next(&trace.csv, trace.columns, &row)) > 0)
        put_message(run, &row, trace.rows_n++, out);
    pcs_run_trace_close(&trace);
    return rc;
}

/** A round is named after its bucket, so that the rounds of a bucket share a track. */
static void put_rounds(const struct pcs_run *run, const struct pcs_round_table *rounds, FILE *out)
{
    for (int bucket = 0; bucket < run->buckets; bucket++)
        name_thread(out, run, ROUNDS, 0, bucket);
    for (size_t i = 0; i < rounds->n; i++) {
        const struct pcs_round_row row = rounds->items[i].row;
        for (int is_end = 0; is_end <= 1; is_end++)
            fprintf(out,
                    ",\n{\"ph\":\"%c\",\"cat\":\"round\",\"pid\":%d,\"tid\":%" PRId64
                    ",\"id\":\"%d.%" PRIu32
                    "\",\"name\":\"bucket %d\",\"ts\":%.3f,\"args\":{\"round\":%" PRIu32
                    ",\"initiator\":%d,"
                    "\"active\":%d,\"stale\":%d,\"null\":%d}}",
                    is_end ? 'e' : 'b', ROUNDS, thread_of(run, ROUNDS, 0, row.bucket), row.bucket,
                    row.round, row.bucket, rounded(is_end ? row.end_s : row.start_s), row.round,
                    row.initiator, row.active, row.stale, row.null);
    }
}

int pcs_timeline_json(const struct pcs_run *run, FILE *out, struct pcs_error *error)
{
    struct pcs_round_table rounds;
    int rc = pcs_round_table_read(run, &rounds, error);

    fputs("{\"displayTimeUnit\":\"ms\",\"otherData\":{\"run\":\"", out);
    put_text(run->summary.name && *run->summary.name ? run->summary.name : run->path, out);
    fprintf(out, "\",\"clock\":\"%s time\"},\"traceEvents\":[\n",
            run->is_real ? "real" : "simulated");
    name_process(out, RANKS, "ranks");
    name_process(out, ROUNDS, "rounds");
    if (run->has_steps && run->has_rounds)
        name_process(out, HELPERS, "helpers");
    put_rounds(run, &rounds, out);
    if (rc == 0 && run->has_steps)
        rc = put_steps(run, &rounds, out, error);
    if (rc == 0 && run->has_messages)
        rc = put_messages(run, out, error);
    pcs_round_table_fini(&rounds);
    if (rc < 0)
        return -1;
    fputs("\n]}\n", out);
    return fflush(out) != 0 || ferror(out)
               ? pcs_error_system(error, errno, "cannot write the timeline")
               : 0;
}
