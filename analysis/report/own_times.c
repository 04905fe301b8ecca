/*
 * Two figures describe the own times of a step: their mean over the ranks, and their maximum, which
 * is what sync waits for. The n-th calls of all ranks are taken together, because ranks that skip
 * steps would otherwise be missing from just the steps in which they are slow.
 */
#include "analysis/report/own_times.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "analysis/finding/conditions.h"

/* The following three are shares of a step. Real repetitions vary more than simulated ones. */
#define SAME_SIMULATED 0.01
#define SAME_REAL 0.05
#define COMPARABLE 0.1
/* Chance explains a difference of up to this many standard errors. */
#define STANDARD_ERRORS 4

struct pcs_own_table pcs_own_table_of(const struct pcs_run *run)
{
    return (struct pcs_own_table){.calls = run->recording->own,
                                  .calls_n = run->recording->own_n,
                                  .step_s = 1 / pcs_job_steps_per_s(&run->summary.figures),
                                  .name = run->summary.kind};
}

static struct pcs_own_times mean_of(struct pcs_own_table table)
{
    struct pcs_own_times mean = {0};

    for (size_t i = 0; i < table.calls_n; i++) {
        mean.mean_s += table.calls[i].mean_s / (double)table.calls_n;
        mean.slowest_s += table.calls[i].slowest_s / (double)table.calls_n;
    }
    return mean;
}

int pcs_own_times_measure(struct pcs_run *run)
{
    struct pcs_run_recording *recording = run->recording;
    const size_t steps = run->summary.steps;
    struct pcs_own_times *own = recording->own = calloc(steps + 1, sizeof *own);

    if (!own)
        return -1;
    recording->own_n = steps;
    for (int rank = 0; rank < run->summary.ranks; rank++) {
        const struct pcs_step_row *rows = run->loaded + (size_t)rank * steps;
        size_t n = 0;
        for (size_t step = run->warmup; step < steps; step++) {
            if (rows[step].taken_round == PCS_TAKEN_SKIPPED)
                continue;
            own[n].mean_s += rows[step].compute_s / run->summary.ranks;
            own[n].slowest_s = fmax(own[n].slowest_s, rows[step].compute_s);
            n++;
        }
        recording->own_n = MIN(recording->own_n, n);
    }
    recording->own_mean = mean_of(pcs_own_table_of(run));
    return 0;
}

struct differences {
    double sum, squares;
};

static void add_difference(struct differences *differences, double value)
{
    differences->sum += value;
    differences->squares += value * value;
}

static bool is_within(struct differences differences, double n, double tolerance_s)
{
    const double mean = differences.sum / n;
    const double variance = n > 1 ? (differences.squares - n * mean * mean) / (n - 1) : 0;

    return fabs(mean) <= fmax(tolerance_s, STANDARD_ERRORS * sqrt(fmax(variance, 0) / n));
}

/* The differences are paired, so runs that replay the same random draws leave little to chance. */
static bool agree(struct pcs_own_table a, struct pcs_own_table b, double share)
{
    const struct pcs_own_times *one = a.calls, *other = b.calls;
    const size_t n = MIN(a.calls_n, b.calls_n);
    const double tolerance_s = share * fmin(a.step_s, b.step_s);
    struct differences means = {0}, slowest = {0};

    for (size_t i = 0; i < n; i++) {
        add_difference(&means, one[i].mean_s - other[i].mean_s);
        add_difference(&slowest, one[i].slowest_s - other[i].slowest_s);
    }
    return n > 0 && is_within(means, (double)n, tolerance_s) &&
           is_within(slowest, (double)n, tolerance_s);
}

bool pcs_own_times_are_same(const struct pcs_run *a, const struct pcs_run *b)
{
    return agree(pcs_own_table_of(a), pcs_own_table_of(b), a->is_real ? SAME_REAL : SAME_SIMULATED);
}

bool pcs_own_times_are_comparable(const struct pcs_run *a, const struct pcs_run *b)
{
    return agree(pcs_own_table_of(a), pcs_own_table_of(b), COMPARABLE);
}

double pcs_own_times_distance(const struct pcs_run *a, const struct pcs_run *b)
{
    const struct pcs_own_times one = a->recording->own_mean, other = b->recording->own_mean;

    return fmax(fabs(one.mean_s - other.mean_s), fabs(one.slowest_s - other.slowest_s)) /
           fmin(pcs_own_table_of(a).step_s, pcs_own_table_of(b).step_s);
}

enum pcs_caveat_weight pcs_own_table_weigh(struct pcs_own_table run, struct pcs_own_table baseline,
                                           struct pcs_string *out)
{
    const struct pcs_own_times one = mean_of(run), other = mean_of(baseline);
    struct pcs_evidence evidence = {
        .name = run.name,
        .baseline_name = baseline.name,
        .outcome.slowest_steps_per_s = 1 / run.step_s,
        .baseline.slowest_steps_per_s = 1 / baseline.step_s,
        .recorded = {.own_s = {one.mean_s, other.mean_s},
                     .slowest_own_s = {one.slowest_s, other.slowest_s}}};
    const enum pcs_caveat_weight weight = pcs_check_own_times(&evidence, out);

    if (agree(run, baseline, COMPARABLE))
        return weight;
    if (weight == PCS_CAVEAT_SILENT) {
        evidence.missing.kind = baseline.name;
        pcs_check_no_baseline(&evidence, out);
    }
    return PCS_CAVEAT_VOIDING;
}
