/*
 * Reads the output of all_reduce_perf and osu_allreduce. Their columns differ between versions, so
 * they are found by the header. Lines of the launcher, the scheduler and NCCL_DEBUG are skipped.
 */
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/benchmark/benchmark.h"
#include "sim/text/array.h"

#define WORDS_MAX 48
#define DIGITS "0123456789"
#define BLANKS " \t\r\n"
#define BYTE_ORDER_MARK "\xEF\xBB\xBF"

struct reader {
    struct pcs_benchmark *benchmark;
    struct pcs_error *error;
    struct pcs_place place;
    char *words[WORDS_MAX]; /* of the current line */
    int words_n;
    bool has_line_end;
    bool is_nccl;
    int time_column, operation_column; /* 0 if there is none */
    bool is_in_other_test;             /* the last title named another collective */
    char **hosts;                      /* by rank */
    int hosts_n;
};

/** Skip the prefix of mpirun --tag-output, "[1,0]<stdout>:", or of srun --label, "0:". */
static char *skip_prefix(char *line)
{
    char *tag = strstr(line, "<stdout>:");

    if (tag)
        return tag + strlen("<stdout>:");
    if (strncmp(line, BYTE_ORDER_MARK, strlen(BYTE_ORDER_MARK)) == 0)
        line += strlen(BYTE_ORDER_MARK);
    line += strspn(line, BLANKS);
    const size_t digits = strspn(line, DIGITS);
    return digits > 0 && line[digits] == ':' ? line + digits + 1 : line;
}

/** Blank out what copying from a terminal or a web page adds: colours and no-break spaces. */
static void blank_decorations(char *line)
{
    for (char *c = line; *c; c++) {
        if (c[0] == '\xC2' && c[1] == '\xA0') {
            memset(c, ' ', 2);
        } else if (c[0] == '\033' && c[1] == '[') {
            const size_t length = 2 + strspn(c + 2, DIGITS ";");
            memset(c, ' ', length + (c[length] == 'm'));
        }
    }
}

static void split(struct reader *r, char *line)
{
    char *rest = NULL;

    r->has_line_end = strchr(line, '\n');
    r->words_n = 0;
    blank_decorations(line);
    line = skip_prefix(line);
    char *word = strtok_r(line + strspn(line, BLANKS "#"), BLANKS, &rest);
    for (; word && r->words_n < WORDS_MAX; word = strtok_r(NULL, BLANKS, &rest))
        r->words[r->words_n++] = word;
}

static bool is_word(const struct reader *r, int i, const char *word)
{
    return i < r->words_n && strcmp(r->words[i], word) == 0;
}

/** @return the position of the last occurrence of @p word after the first word, or 0 */
static int find_word(const struct reader *r, const char *word)
{
    int found = 0;

    for (int i = 1; i < r->words_n; i++)
        found = is_word(r, i, word) ? i : found;
    return found;
}

/** @return word @p i as a finite number, or NAN */
static double number_at(const struct reader *r, int i)
{
    char *end = NULL;

    if (i >= r->words_n)
        return NAN;
    const double number = strtod(r->words[i], &end);
    return *end == '\0' && isfinite(number) ? number : NAN;
}

/** Reads a line such as "Rank 3 Group 0 Pid 17 on node1 device 3". */
static int read_device(struct reader *r)
{
    const double rank = number_at(r, 1);
    const int on = find_word(r, "on"), group = find_word(r, "Group");

    if (!on || !is_word(r, on + 2, "device") || !(rank >= 0))
        return 0;
    const char *host = r->words[on + 1];
    if (group && !is_word(r, group + 1, "0"))
        return pcs_error_at(r->error, r->place,
                            "the ranks are split into groups; run without NCCL_TESTS_SPLIT");
    if (rank < r->hosts_n && strcmp(r->hosts[(int)rank], host) == 0)
        return 0; /* The same job ran again. */
    if (rank < r->hosts_n)
        return pcs_error_at(r->error, r->place,
                            "rank %g is on two hosts; expected one job (without MPI=1, nccl-tests "
                            "measures each node separately)",
                            rank);
    if (rank > r->hosts_n)
        return pcs_error_at(r->error, r->place,
                            "the line of rank %d is missing; expected the complete list of devices",
                            r->hosts_n);
    if (PCS_GROW(r->hosts, r->hosts_n) < 0 || !(r->hosts[r->hosts_n] = strdup(host)))
        return pcs_error_set(r->error, "out of memory");
    r->hosts_n++;
    return 0;
}

static int add_point(struct reader *r, uint64_t bytes, double seconds)
{
    struct pcs_benchmark *b = r->benchmark;
    struct pcs_benchmark_point *point = b->points, *end = b->points + b->points_n;

    while (point < end && point->bytes < bytes)
        point++;
    if (point == end || point->bytes != bytes) {
        if (b->points_n == PCS_BENCHMARK_SIZES_MAX)
            return pcs_error_at(r->error, r->place,
                                "more than %d sizes; expected fewer, as -f 2 gives",
                                PCS_BENCHMARK_SIZES_MAX);
        memmove(point + 1, point, (size_t)(end - point) * sizeof *point);
        *point = (struct pcs_benchmark_point){.bytes = bytes};
        b->points_n++;
    }
    point->rows++;
    point->seconds += (seconds - point->seconds) / point->rows;
    return 0;
}

/** All programs of nccl-tests print the same table. Only an allreduce on n ranks has a bus
 *  bandwidth of 2 (n - 1) / n times the algorithm's, and both are rounded to 0.01 GB/s. */
static int check_is_allreduce(const struct reader *r)
{
    const double ranks = r->hosts_n ? r->hosts_n : r->benchmark->job.ranks;
    const double algorithm = number_at(r, r->time_column + 1),
                 bus = number_at(r, r->time_column + 2);

    if (!r->operation_column || is_word(r, r->operation_column, "none"))
        return pcs_error_at(
            r->error, r->place,
            "this collective reduces nothing; expected the output of all_reduce_perf");
    if (ranks > 0 && fabs(bus - algorithm * 2 * (ranks - 1) / ranks) > 0.02 + 0.002 * bus)
        return pcs_error_at(r->error, r->place,
                            "algbw %g and busbw %g are not those of an allreduce on %g ranks; "
                            "expected the output of one all_reduce_perf job",
                            algorithm, bus, ranks);
    return 0;
}

static int read_row(struct reader *r)
{
    const double bytes = number_at(r, 0), microseconds = number_at(r, r->time_column);
    const int last_column = r->time_column + (r->is_nccl ? 2 : 0);
    const char *point = last_column < r->words_n ? strchr(r->words[last_column], '.') : NULL;
    /* Both programs print two decimals, so a last number without them was cut off. */
    const bool is_cut =
        !r->has_line_end && last_column == r->words_n - 1 && (!point || strlen(point) < 3);

    if (is_cut || isnan(microseconds) || isnan(number_at(r, last_column))) {
        r->benchmark->incomplete_rows++;
        return 0;
    }
    if (bytes == 0)
        return 0;
    if (!(bytes <= 0x1p40) || microseconds < 1e-3 || microseconds > 1e12)
        return pcs_error_at(r->error, r->place,
                            "%g bytes in %g us; expected at most 1 TiB and a positive time", bytes,
                            microseconds);
    if (r->is_nccl && check_is_allreduce(r) < 0)
        return -1;
    return add_point(r, (uint64_t)bytes, 1e-6 * microseconds);
}

static int read_header(struct reader *r, bool is_nccl)
{
    if (r->benchmark->points_n > 0 && (!is_nccl || !r->is_nccl))
        return pcs_error_at(r->error, r->place,
                            "a second table, whose job may differ; expected the output of one run");
    if (find_word(r, "cputime"))
        return pcs_error_at(r->error, r->place,
                            "these are launch times on the CPU; run all_reduce_perf without -C");
    r->is_nccl = is_nccl;
    r->benchmark->tool = is_nccl ? "all_reduce_perf" : "osu_allreduce";
    r->time_column = is_nccl ? find_word(r, "time") : 1; /* The last time is the in-place one. */
    r->operation_column = find_word(r, "redop");
    return 0;
}

static int read_line(struct reader *r, char *line)
{
    const bool is_comment = strchr(line, '#');

    split(r, line);
    if (r->words_n == 0)
        return 0;
    if (is_word(r, 0, "OSU") && find_word(r, "Test"))
        r->is_in_other_test = !find_word(r, "Allreduce") || find_word(r, "Non-blocking");
    if (is_word(r, 0, "Collective") && is_word(r, 2, "starting:"))
        r->is_in_other_test = !strstr(r->words[r->words_n - 1], "all_reduce");
    if (r->is_in_other_test)
        return 0;
    if (is_word(r, 0, "Rank"))
        return read_device(r);
    if (is_word(r, 0, "size") && find_word(r, "algbw"))
        return read_header(r, true);
    if (is_word(r, 0, "Size") && is_word(r, 1, "Avg"))
        return read_header(r, false);
    const bool starts_with_size = r->words[0][strspn(r->words[0], DIGITS)] == '\0';
    return r->time_column && starts_with_size && !is_comment ? read_row(r) : 0;
}

static int compare_hosts(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static int count_nodes(struct reader *r)
{
    int nodes = 1;

    qsort(r->hosts, (size_t)r->hosts_n, sizeof *r->hosts, compare_hosts);
    for (int i = 1; i < r->hosts_n; i++)
        nodes += strcmp(r->hosts[i - 1], r->hosts[i]) != 0;
    return nodes;
}

static int complete_job(struct reader *r)
{
    const struct pcs_source *source = r->place.source;
    struct pcs_benchmark_job *job = &r->benchmark->job;

    if (r->benchmark->points_n == 0)
        return pcs_error_in(r->error, source,
                            "no allreduce times; expected the table that all_reduce_perf or "
                            "osu_allreduce prints, with its header");
    if (r->hosts_n && job->ranks && job->ranks != r->hosts_n)
        return pcs_error_in(r->error, source,
                            "the file lists %d ranks, but --benchmark-ranks is %d", r->hosts_n,
                            job->ranks);
    if (r->hosts_n) {
        job->ranks = r->hosts_n;
        /* The option wins, because containers on several nodes can share a host name. */
        job->nodes = job->nodes ? job->nodes : count_nodes(r);
    }
    if (!job->ranks || !job->nodes)
        return pcs_error_in(r->error, source,
                            "the output does not say how large the job was; give --benchmark-ranks "
                            "and --benchmark-nodes");
    if (job->ranks < 2 || job->ranks % job->nodes != 0)
        return pcs_error_in(
            r->error, source,
            "%d ranks on %d nodes; expected at least 2 ranks, and equally many on each node",
            job->ranks, job->nodes);
    return 0;
}

int pcs_benchmark_read(FILE *in, const char *name, struct pcs_benchmark_job job,
                       struct pcs_benchmark *benchmark, struct pcs_error *error)
{
    const struct pcs_source source = {name, true};
    struct reader r = {.benchmark = benchmark, .error = error, .place = {&source, 0, 1}};
    char *line = NULL;
    size_t capacity = 0;
    int rc = 0;

    *benchmark = (struct pcs_benchmark){.name = name, .job = job};
    while (rc == 0 && getline(&line, &capacity, in) >= 0) {
        r.place.line++;
        rc = read_line(&r, line);
    }
    if (rc == 0)
        rc = ferror(in) ? pcs_error_in(error, &source, "cannot read: %s", strerror(errno))
                        : complete_job(&r);
    free(line);
    for (int i = 0; i < r.hosts_n; i++)
        free(r.hosts[i]);
    free(r.hosts);
    return rc;
}
