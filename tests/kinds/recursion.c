/*
 * A run against a recursion that knows of no network:
 *
 *   a(i,t)      = return(i,t-1) + compute(i,t)                 rank i makes call t
 *   start(t)    = the first, or the last, a(i,t) of the round's candidates, but not before end(t-1)
 *   take(i,t)   = start(t), but with max_staleness s not before a(i,t-s)
 *   end(t)      = the last take(i,t) + A
 *   return(i,t) = a(i,t), but not before end(t)
 *   fresh(t)    = the ranks with a(i,t) <= take(i,t)
 *
 * Written down here anew: of the project only the draw of the candidates is used, of the run only
 * compute_s. The result is compared with return_s and fresh of its steps.csv. Rounds with an
 * arrival within the activation time of the rank's take are decided by microseconds that the
 * recursion does not know: they are listed and not compared.
 *
 *   stat_recursion STEPS.CSV SEED CANDIDATES first|last A ACTIVATION MAX_STALENESS|none
 */
#include <math.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/pcoll/draws.h"

/** Of all rounds; more near ties make the comparison void. */
#define NEAR_MAX 0.02
/** Of the mean step: by how much one step, or the mean step of a rank, may be off. */
#define TIME_TOLERANCE 1e-3
#define COLUMNS_MAX 64

/* A call of a rank, as the run has it; arrive_s is the recursion's. */
struct call {
    double compute_s, return_s;
    bool is_fresh;
    double arrive_s;
};

struct run {
    struct call *calls; /* rank after rank */
    int ranks, steps;
};

static void stop(const char *what)
{
    fprintf(stderr, "stat_recursion: %s\n", what);
    exit(2);
}

static void *array(size_t n, size_t size)
{
    void *memory = calloc(n ? n : 1, size);

    if (!memory)
        stop("out of memory");
    return memory;
}

/* Cut a line at its commas. */
static int split(char *line, char *fields[COLUMNS_MAX])
{
    int n = 0;

    line[strcspn(line, "\n")] = '\0';
    for (char *at = line; at && n < COLUMNS_MAX; n++)
        fields[n] = strsep(&at, ",");
    return n;
}

static int find(char *fields[COLUMNS_MAX], int n, const char *name)
{
    for (int i = 0; i < n; i++) {
        if (strcmp(fields[i], name) == 0)
            return i;
    }
    stop(name);
    return -1;
}

static struct run read_run(const char *path)
{
    struct run run = {.calls = NULL};
    char line[4096], *fields[COLUMNS_MAX];
    FILE *in = fopen(path, "r");
    size_t n = 0;

    if (!in || !fgets(line, sizeof line, in))
        stop(path);
    const int columns = split(line, fields);
    const int rank = find(fields, columns, "rank"), step = find(fields, columns, "step");
    const int compute = find(fields, columns, "compute_s");
    const int back = find(fields, columns, "return_s"), fresh = find(fields, columns, "fresh");
    while (fgets(line, sizeof line, in)) {
        if (split(line, fields) != columns)
            stop("a line of another length");
        run.ranks = atoi(fields[rank]) + 1;
        run.steps = atoi(fields[step]) + 1;
        run.calls = realloc(run.calls, ++n * sizeof *run.calls);
        if (!run.calls)
            stop("out of memory");
        run.calls[n - 1] = (struct call){atof(fields[compute]), atof(fields[back]),
                                         strcmp(fields[fresh], "1") == 0, 0};
    }
    fclose(in);
    if (n == 0 || n != (size_t)run.ranks * (size_t)run.steps)
        stop("steps.csv is not ranks times steps");
    return run;
}

static struct call *call_of(const struct run *run, int rank, int step)
{
    return &run->calls[(size_t)rank * (size_t)run->steps + (size_t)step];
}

/* When the candidates let the round start. */
static double triggered(const struct run *run, int step, const int *candidates, int m, bool is_last)
{
    double time = call_of(run, candidates[0], step)->arrive_s;

    for (int i = 1; i < m; i++) {
        const double other = call_of(run, candidates[i], step)->arrive_s;
        time = is_last ? fmax(time, other) : fmin(time, other);
    }
    return time;
}

/* A round, as the recursion has it and beside the run. */
struct round {
    double last_take_s;
    double nearest_s; /* the least time between a take and the rank's arrival, where they differ */
    int fresh_n;
    int unequal_n; /* ranks that are fresh in only one of both */
};

static struct round take_parts(const struct run *run, int step, double start, int max_staleness)
{
    struct round round = {.nearest_s = INFINITY};

    for (int i = 0; i < run->ranks; i++) {
        const struct call *call = call_of(run, i, step);
        double take = start;
        if (step >= max_staleness)
            take = fmax(take, call_of(run, i, step - max_staleness)->arrive_s);
        const bool is_fresh = call->arrive_s <= take;
        round.last_take_s = fmax(round.last_take_s, take);
        if (call->arrive_s != take)
            round.nearest_s = fmin(round.nearest_s, fabs(call->arrive_s - take));
        round.fresh_n += is_fresh;
        round.unequal_n += call->is_fresh != is_fresh;
    }
    return round;
}

int main(int argc, char **argv)
{
    if (argc != 8)
        stop("usage: STEPS.CSV SEED CANDIDATES first|last A ACTIVATION MAX_STALENESS|none");
    const struct run run = read_run(argv[1]);
    const int m = atoi(argv[3]);
    const bool is_last = strcmp(argv[4], "last") == 0;
    const double round_s = atof(argv[5]), activation_s = atof(argv[6]);
    const int max_staleness = strcmp(argv[7], "none") == 0 ? run.steps : atoi(argv[7]);
    struct pcoll_draws *draws = pcoll_draws_create(strtoull(argv[2], NULL, 10), run.ranks, m);
    double *returned = array((size_t)run.ranks, sizeof *returned);
    double end = 0, worst_s = 0, fresh = 0;
    int near_n = 0, unequal_n = 0;

    if (!draws)
        stop("no candidates");
    for (int t = 0; t < run.steps; t++) {
        const int *candidates = pcoll_draws_ranks(draws, (uint32_t)t);
        for (int i = 0; i < run.ranks; i++)
            call_of(&run, i, t)->arrive_s = returned[i] + call_of(&run, i, t)->compute_s;
        const double start = fmax(triggered(&run, t, candidates, m, is_last), end);
        const struct round round = take_parts(&run, t, start, max_staleness);
        end = round.last_take_s + round_s;
        fresh += round.fresh_n;
        if (round.nearest_s <= activation_s) {
            printf("round %d: an arrival %.3g s from the take, %d ranks differ\n", t,
                   round.nearest_s, round.unequal_n);
            near_n++;
        } else if (round.unequal_n > 0) {
            printf("round %d: %d ranks are not fresh as the recursion says; nearest %.3g s\n", t,
                   round.unequal_n, round.nearest_s);
            unequal_n++;
        }
        for (int i = 0; i < run.ranks; i++) {
            const double before = t > 0 ? call_of(&run, i, t - 1)->return_s : 0;
            const double now = fmax(call_of(&run, i, t)->arrive_s, end);
            const double simulated = call_of(&run, i, t)->return_s - before;
            worst_s = fmax(worst_s, fabs(now - returned[i] - simulated));
            returned[i] = now;
        }
    }
    double mean_s = 0, worst_mean = 0;
    for (int i = 0; i < run.ranks; i++) {
        const double simulated = call_of(&run, i, run.steps - 1)->return_s;
        mean_s += returned[i] / run.steps / run.ranks;
        worst_mean = fmax(worst_mean, fabs(returned[i] / simulated - 1));
    }
    printf(
        "%d ranks, %d rounds, %.2f fresh: %d near ties, %d unequal; a step %.6f s, one off by at "
        "most %.2g of it, a rank's mean by %.2g\n",
        run.ranks, run.steps, fresh / run.steps, near_n, unequal_n, mean_s, worst_s / mean_s,
        worst_mean);
    pcoll_draws_destroy(draws);
    free(run.calls);
    free(returned);
    return !(unequal_n == 0 && near_n <= NEAR_MAX * run.steps &&
             worst_s <= TIME_TOLERANCE * mean_s && worst_mean <= TIME_TOLERANCE);
}
