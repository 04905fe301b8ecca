/*
 * A rank that is far behind can make any number of steps before a round takes their gradients. Such
 * rows are parked in a file, so that memory stays constant. One value settles all of them, because
 * a round takes everything that the rank has accumulated.
 */
#include "sim/bindings/mpi/record/rows.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sim/bindings/mpi/record/files.h"

enum { LOST = -1, LEFT_OVER = -2, UNSETTLED = -9 };

#define LINE_BYTES_MAX 160
#define BILLION 1000000000

void pcoll_rows_open(struct pcoll_rows *rows, uint32_t round, uint32_t rests)
{
    pcoll_host_lock(rows->host);
    rows->held[rows->held_n++] =
        (struct pcoll_row){.round = round, .rests = rests, .taken_round = UNSETTLED};
    rows->has_open_row = true;
    pcoll_host_unlock(rows->host);
}

/* The helper changes neither these members nor the number of rows. */
void pcoll_rows_complete(struct pcoll_rows *rows, int64_t compute_ns, int64_t wait_ns,
                         int64_t first_bucket_ns)
{
    struct pcoll_row *row = &rows->held[rows->held_n - 1];
    row->compute_ns = compute_ns;
    row->wait_ns = wait_ns;
    row->first_bucket_ns = first_bucket_ns;
    rows->has_open_row = false;
}

/* ---- settling -------------------------------------------------------------------------------- */

static void settle(struct pcoll_rows *rows, uint32_t first, uint32_t end, int64_t taken_round)
{
    for (int i = rows->held_n - 1; i >= 0 && rows->held[i].round >= first; i--)
        if (rows->held[i].round < end)
            rows->held[i].taken_round = taken_round;
}

void pcoll_rows_note_taken(struct pcoll_rows *rows, uint32_t round, uint32_t first, uint32_t end)
{
    rows->last_round = round;
    if (rows->parked_taken_round == UNSETTLED)
        rows->parked_taken_round = round;
    settle(rows, first, end, round);
}

void pcoll_rows_note_lost(struct pcoll_rows *rows, uint32_t round)
{
    settle(rows, round, round + 1, LOST);
}

static void leave_over(const struct pcoll_rows *rows, bool has_closed, int64_t *taken_round)
{
    if (*taken_round == UNSETTLED || (has_closed && *taken_round == rows->last_round))
        *taken_round = LEFT_OVER;
}

void pcoll_rows_settle_all(struct pcoll_rows *rows, bool has_closed)
{
    leave_over(rows, has_closed, &rows->parked_taken_round);
    for (int i = 0; i < rows->held_n; i++)
        leave_over(rows, has_closed, &rows->held[i].taken_round);
}

/* ---- writing --------------------------------------------------------------------------------- */

static struct pcoll_path path_of(const struct pcoll_rows *rows, const char *extension)
{
    return pcoll_path("%s/rank-%d.%s", rows->directory, pcoll_host_rank(rows->host), extension);
}

/* Whole numbers are printed alike in every locale. */
#define SECONDS_FORMAT "%" PRId64 ".%09" PRId64
#define SECONDS(ns) (ns) / BILLION, (ns) % BILLION

static int append_lines(struct pcoll_rows *rows, const struct pcoll_row *batch, size_t n)
{
    char text[PCOLL_ROWS_MAX * LINE_BYTES_MAX];
    size_t size = 0;
    for (const struct pcoll_row *row = batch; row < batch + n; row++)
        size += (size_t)snprintf(text + size, LINE_BYTES_MAX,
                                 "%d,%" PRIu32 "," SECONDS_FORMAT "," SECONDS_FORMAT ",%" PRIu32
                                 ",%" PRId64 "," SECONDS_FORMAT ",%" PRIu32 ",%" PRIu32 "\n",
                                 pcoll_host_rank(rows->host), rows->written_n++,
                                 SECONDS(row->compute_ns), SECONDS(row->wait_ns), row->round,
                                 row->taken_round, SECONDS(row->first_bucket_ns), rows->run,
                                 row->rests);
    return n > 0 ? pcoll_file_append(path_of(rows, "csv").text, text, size) : 0;
}

static int park(struct pcoll_rows *rows, const struct pcoll_row batch[PCOLL_ROWS_MAX])
{
    const struct pcoll_path path = path_of(rows, "parked");
    const size_t size = PCOLL_ROWS_MAX * sizeof *batch;
    const int cause = rows->parked_n == 0 ? pcoll_file_create(path.text, batch, size)
                                          : pcoll_file_append(path.text, batch, size);
    if (cause == 0)
        rows->parked_n += PCOLL_ROWS_MAX;
    return cause;
}

static int write_parked(struct pcoll_rows *rows, int64_t taken_round)
{
    struct pcoll_row batch[PCOLL_ROWS_MAX];
    FILE *in = fopen(path_of(rows, "parked").text, "re");
    if (!in)
        return errno;
    int cause = 0;
    for (uint32_t done = 0; cause == 0 && done < rows->parked_n; done += PCOLL_ROWS_MAX) {
        cause = fread(batch, sizeof batch, 1, in) == 1 ? 0 : EIO;
        for (int i = 0; i < PCOLL_ROWS_MAX; i++)
            batch[i].taken_round = taken_round;
        if (cause == 0)
            cause = append_lines(rows, batch, PCOLL_ROWS_MAX);
    }
    fclose(in);
    pcoll_rows_discard(rows);
    rows->parked_n = 0;
    return cause;
}

int pcoll_rows_write(struct pcoll_rows *rows)
{
    struct pcoll_row batch[PCOLL_ROWS_MAX];
    int n = 0;

    pcoll_host_lock(rows->host);
    const int64_t parked_taken_round = rows->parked_taken_round;
    const int complete_n = rows->held_n - rows->has_open_row;
    while (n < complete_n && rows->held[n].taken_round != UNSETTLED)
        n++;
    const bool parks = n == 0 && complete_n == PCOLL_ROWS_MAX;
    if (parks) {
        n = PCOLL_ROWS_MAX;
        rows->parked_taken_round = UNSETTLED;
    }
    memcpy(batch, rows->held, (size_t)n * sizeof *batch);
    rows->held_n -= n;
    memmove(rows->held, rows->held + n, (size_t)rows->held_n * sizeof *batch);
    pcoll_host_unlock(rows->host);

    const bool unparks = rows->parked_n > 0 && parked_taken_round != UNSETTLED;
    const int cause = unparks ? write_parked(rows, parked_taken_round) : 0;
    if (cause != 0)
        return cause;
    return parks ? park(rows, batch) : append_lines(rows, batch, (size_t)n);
}

void pcoll_rows_discard(const struct pcoll_rows *rows)
{
    if (rows->parked_n > 0)
        unlink(path_of(rows, "parked").text);
}
