#include "sim/tools/compare/culprits/slow_ranks.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"

/* Suspects are added in tiers, each with half the surplus of the one before. The first tiers that
 * save this part of what all would save are named. */
#define TIERS 5
#define SAVING_PART 0.875
/* Consecutive ranks are one culprit if their surpluses differ by less than this factor. */
#define ALIKE 2
#define STEADY_SHARE 0.9
#define PACE_GAIN_MIN 0.1

/* ---- from suspects to culprits --------------------------------------------------------------- */

static size_t count_from(const double *surplus_s, size_t ranks, double least_s)
{
    size_t n = 0;

    for (size_t r = 0; r < ranks; r++)
        n += surplus_s[r] >= least_s;
    return n;
}

/* @return how many ranks from the suspect @p first on form one culprit */
static size_t measure_run(const struct pcs_slow_ranks *slow, const double *surplus_s,
                          double least_s, size_t first)
{
    const size_t node = slow->node_ranks > 1 ? slow->node_ranks : PCS_NODE_RANKS_SMALL;
    double low_s = surplus_s[first], high_s = low_s;
    size_t end = first + 1;

    for (; end < slow->ranks && surplus_s[end] >= least_s; end++) {
        low_s = fmin(low_s, surplus_s[end]);
        high_s = fmax(high_s, surplus_s[end]);
        if (high_s >= ALIKE * low_s)
            break;
    }
    return end - first >= MIN(node, PCS_NODE_RANKS_SMALL) ? end - first : 1;
}

/* Give each culprit room for its steps. @return that memory */
static bool *allocate_steps(struct pcs_culprit *culprits, size_t n, size_t steps)
{
    bool *memory = PCS_NEW(bool, (n * steps));

    for (size_t i = 0; i < n; i++)
        culprits[i].is_slow = &memory[i * steps];
    return memory;
}

/* Take the suspects from a surplus of @p least_s on. @return their repair, as pcs_repair() */
static double *take_culprits(struct pcs_slow_ranks *slow, const struct pcs_step_times *times,
                             const double *surplus_s, double least_s)
{
    pcs_slow_ranks_fini(slow);
    slow->culprits = PCS_NEW(struct pcs_culprit, slow->ranks);
    for (size_t r = 0; r < slow->ranks; r++) {
        if (surplus_s[r] < least_s)
            continue;
        const size_t ranks = measure_run(slow, surplus_s, least_s, r);
        slow->culprits[slow->culprits_n++] = (struct pcs_culprit){.first = r, .ranks = ranks};
        slow->n += ranks;
        r += ranks - 1;
    }
    slow->slow_steps = allocate_steps(slow->culprits, slow->culprits_n, slow->steps);
    return pcs_repair(times, slow->culprits, slow->culprits_n);
}

/* @return how long waiting for all computes if the suspects from @p least_s on are repaired */
static double sum_slowest_s(const struct pcs_step_times *times, const double *repaired_s,
                            const double *surplus_s, double least_s)
{
    double sum_s = 0;

    for (size_t t = 0; t < times->steps; t++) {
        double slowest_s = 0;
        for (size_t r = 0; r < times->ranks; r++) {
            const double *source_s = surplus_s[r] >= least_s ? repaired_s : times->at;
            slowest_s = MAX(slowest_s, source_s[t * times->ranks + r]);
        }
        sum_s += slowest_s;
    }
    return sum_s;
}

/* @return the total time of the slowest rank. @param totals_s  has room for the ranks */
static double find_pace_s(const struct pcs_step_times *times, const double *at_s, double *totals_s)
{
    memset(totals_s, 0, times->ranks * sizeof *totals_s);
    for (size_t t = 0; t < times->steps; t++)
        for (size_t r = 0; r < times->ranks; r++)
            totals_s[r] += at_s[t * times->ranks + r];
    return gsl_stats_max(totals_s, 1, times->ranks);
}

/* @param surplus_s  is overwritten */
static void choose_culprits(struct pcs_slow_ranks *slow, const struct pcs_step_times *times,
                            double *surplus_s)
{
    const double first_tier_s = gsl_stats_max(surplus_s, 1, slow->ranks) / 2;
    double last_tier_s = ldexp(first_tier_s, 1 - TIERS), tier_s = first_tier_s;

    if (!(last_tier_s > 0) || 2 * count_from(surplus_s, slow->ranks, first_tier_s) > slow->ranks)
        return;
    while (2 * count_from(surplus_s, slow->ranks, last_tier_s) > slow->ranks)
        last_tier_s *= 2;
    [[gnu::cleanup(pcs_free)]] double *repaired_s =
        take_culprits(slow, times, surplus_s, last_tier_s);
    const double measured_s = sum_slowest_s(times, repaired_s, surplus_s, INFINITY);
    double least_s = sum_slowest_s(times, repaired_s, surplus_s, last_tier_s);
    while (tier_s > last_tier_s &&
           measured_s - sum_slowest_s(times, repaired_s, surplus_s, tier_s) <
               SAVING_PART * (measured_s - least_s))
        tier_s /= 2;
    if (count_from(surplus_s, slow->ranks, tier_s) < slow->n) {
        free(repaired_s);
        repaired_s = take_culprits(slow, times, surplus_s, tier_s);
        least_s = sum_slowest_s(times, repaired_s, surplus_s, tier_s);
    }
    const double pace_s = find_pace_s(times, times->at, surplus_s);
    slow->set_pace = pace_s >= (1 + PACE_GAIN_MIN) * find_pace_s(times, repaired_s, surplus_s);
    if (!slow->set_pace && measured_s < (1 + PCS_REPAIR_GAIN_MIN) * least_s)
        pcs_slow_ranks_fini(slow);
}

void pcs_slow_ranks_find(const struct pcs_step_times *times, size_t node_ranks,
                         struct pcs_slow_ranks *slow)
{
    [[gnu::cleanup(pcs_free)]] double *surplus_s = PCS_NEW(double, times->ranks);

    *slow = (struct pcs_slow_ranks){
        .ranks = times->ranks, .steps = times->steps, .node_ranks = node_ranks};
    pcs_excess_find_suspects(times, node_ranks, surplus_s);
    choose_culprits(slow, times, surplus_s);
}

void pcs_slow_ranks_add(struct pcs_slow_ranks *slow, const double *factors, size_t ranks,
                        double total_s)
{
    const struct pcs_slow_ranks old = *slow;
    struct pcs_culprit *all = PCS_NEW(struct pcs_culprit, ranks);

    slow->culprits = all;
    slow->ranks = ranks;
    slow->n = slow->culprits_n = 0;
    for (size_t r = 0, end; r < ranks; r = end) {
        const struct pcs_culprit *found = pcs_slow_ranks_culprit_of(&old, r);
        struct pcs_culprit next = {.first = r, .slow_steps = old.steps, .factor = 1};
        end = r + (found ? found->ranks : 1);
        while (!found && end < ranks && factors[end] == factors[r] &&
               !pcs_slow_ranks_culprit_of(&old, end))
            end++;
        if (!found && factors[r] <= 1)
            continue;
        next = found ? *found : next;
        next.ranks = end - r;
        next.factor *= factors[r];
        next.excess_s += (factors[r] - 1) * total_s;
        all[slow->culprits_n++] = next;
        slow->n += next.ranks;
        slow->set_pace |= factors[r] >= 1 + PACE_GAIN_MIN;
    }
    free(old.culprits);
}

void pcs_slow_ranks_fini(struct pcs_slow_ranks *slow)
{
    free(slow->culprits);
    free(slow->slow_steps);
    slow->culprits = NULL;
    slow->slow_steps = NULL;
    slow->n = slow->culprits_n = 0;
}

double *pcs_slow_ranks_repair(const struct pcs_slow_ranks *slow, const struct pcs_step_times *times)
{
    const size_t n = slow->culprits_n;
    [[gnu::cleanup(pcs_free)]] struct pcs_culprit *culprits = PCS_NEW(struct pcs_culprit, n);

    for (size_t i = 0; i < n; i++)
        culprits[i] = slow->culprits[i];
    bool *slow_steps = allocate_steps(culprits, n, times->steps);
    double *repaired_s = pcs_repair(times, culprits, n);
    free(slow_steps);
    return repaired_s;
}

/* ---- what they are like ---------------------------------------------------------------------- */

static int compare_with_rank(const void *key, const void *element)
{
    const size_t rank = *(const size_t *)key;
    const struct pcs_culprit *culprit = element;

    return rank < culprit->first ? -1 : rank >= culprit->first + culprit->ranks;
}

const struct pcs_culprit *pcs_slow_ranks_culprit_of(const struct pcs_slow_ranks *slow, size_t rank)
{
    return slow->n == 0 ? NULL
                        : bsearch(&rank, slow->culprits, slow->culprits_n, sizeof *slow->culprits,
                                  compare_with_rank);
}

const struct pcs_culprit *pcs_slow_ranks_worst(const struct pcs_slow_ranks *slow)
{
    const struct pcs_culprit *worst = slow->culprits;

    for (size_t i = 1; i < slow->culprits_n; i++)
        if (slow->culprits[i].excess_s > worst->excess_s)
            worst = &slow->culprits[i];
    return worst;
}

bool pcs_slow_ranks_is_steady(const struct pcs_slow_ranks *slow, const struct pcs_culprit *culprit)
{
    return (double)culprit->slow_steps >= STEADY_SHARE * (double)slow->steps;
}

size_t pcs_slow_ranks_count_steady(const struct pcs_slow_ranks *slow)
{
    size_t n = 0;

    for (size_t i = 0; i < slow->culprits_n; i++)
        if (pcs_slow_ranks_is_steady(slow, &slow->culprits[i]))
            n += slow->culprits[i].ranks;
    return n;
}

bool pcs_slow_ranks_are_consecutive(const struct pcs_slow_ranks *slow)
{
    if (slow->n == 0)
        return false;
    const struct pcs_culprit *last = &slow->culprits[slow->culprits_n - 1];
    return last->first + last->ranks - slow->culprits[0].first == slow->n;
}

bool pcs_slow_ranks_are_group(const struct pcs_slow_ranks *slow)
{
    if (slow->n < 2 || 4 * slow->n < slow->ranks || !pcs_slow_ranks_are_consecutive(slow) ||
        pcs_slow_ranks_count_steady(slow) < slow->n)
        return false;
    for (size_t i = 0; i < slow->culprits_n; i++)
        if (ALIKE * slow->culprits[i].excess_s <= pcs_slow_ranks_worst(slow)->excess_s)
            return false;
    return true;
}
