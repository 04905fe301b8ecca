#include "analysis/summary_signs.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

/* Compute times are differences of a clock, so equal ones may differ by its rounding. */
#define TIE_TOLERANCE 1e-5
/* The jitter of a shorter computation is less than the time that a round takes to start. */
#define TIE_COMPUTE_MIN_S 1e-4

/** The rounds from `first` up to, but not including, `end`. */
struct window {
    int64_t first, end;
};

static struct window early_window(const struct pcs_sign_counts *counts)
{
    return (struct window){counts->warmup, counts->warmup + (counts->steps - counts->warmup) / 4};
}

static struct window late_window(const struct pcs_sign_counts *counts)
{
    return (struct window){counts->warmup + (counts->steps - counts->warmup) / 2, counts->steps};
}

static uint64_t overlap(struct window a, struct window b)
{
    return (uint64_t)MAX(MIN(a.end, b.end) - MAX(a.first, b.first), 0);
}

int pcs_sign_counts_init(struct pcs_sign_counts *counts, uint32_t warmup, uint32_t steps)
{
    *counts = (struct pcs_sign_counts){.warmup = warmup, .steps = steps};
    counts->ties = calloc((size_t)(steps - warmup) + 1, sizeof *counts->ties);
    return counts->ties ? 0 : -1;
}

void pcs_sign_counts_fini(struct pcs_sign_counts *counts)
{
    free(counts->ties);
}

bool pcs_compute_times_tie(double a_s, double b_s)
{
    return b_s >= TIE_COMPUTE_MIN_S && fabs(a_s - b_s) <= TIE_TOLERANCE * b_s;
}

static void add_on_time(struct pcs_step_ties *ties, double compute_s)
{
    if (pcs_compute_times_tie(compute_s, (double)ties->longest_s))
        ties->others++;
    else if (compute_s > (double)ties->longest_s)
        *ties = (struct pcs_step_ties){.longest_s = (float)compute_s};
}

/* By Little's law, the mean number of a rank's gradients that wait for a round is their mean
 * staleness. Unlike that mean, it includes the gradients that are still waiting at the end. */
void pcs_sign_counts_add(struct pcs_sign_counts *counts, const struct pcs_step_row *row)
{
    if (row->bucket != 0)
        return;
    const struct window waiting = {
        row->step, row->taken_round == PCS_TAKEN_LEFT_OVER ? counts->steps : row->taken_round};
    counts->early += overlap(waiting, early_window(counts));
    counts->late += overlap(waiting, late_window(counts));
    if (waiting.end == waiting.first && row->step >= counts->warmup && row->step < counts->steps)
        add_on_time(&counts->ties[row->step - counts->warmup], row->compute_s);
}

static double mean_rounds(uint64_t sum, struct window window, int ranks)
{
    return (double)sum / ranks / (double)(window.end - window.first);
}

struct pcs_summary_signs pcs_sign_counts_result(const struct pcs_sign_counts *counts, int ranks,
                                                uint32_t steps)
{
    double tied = 0;

    for (uint32_t t = counts->warmup; t < steps; t++)
        tied += counts->ties[t - counts->warmup].others;
    return (struct pcs_summary_signs){
        .early_rounds = mean_rounds(counts->early, early_window(counts), ranks),
        .late_rounds = mean_rounds(counts->late, late_window(counts), ranks),
        .tied_share = tied > 0 ? tied / ranks / (steps - counts->warmup) : 0,
        .first_loss = NAN};
}

/* A limit that does not fit into the run twice leaves it without a steady state. */
bool pcs_signs_is_limit(int64_t rounds, uint32_t steps)
{
    return rounds > 0 && rounds <= steps / 2;
}

/* When k of m drawn ranks have arrived, so have k (P + 1) / (m + 1) of all ranks, on average. */
double pcs_signs_distinct_share(int ranks, int drawn, int arrivals, uint32_t sync_period)
{
    const double arrived = arrivals * (ranks + 1.0) / (drawn + 1) / ranks;
    const double blocking = sync_period > 0 ? 1.0 / sync_period : 0;

    return blocking + (1 - blocking) * arrived;
}
