#include "workloads/spells.h"

#include <math.h>
#include <sys/param.h>

#include <gsl/gsl_cdf.h>

constexpr int ITERATIONS = 6;
/* A half confirms the spells if chance would give them so many of its stalls in fewer logs. */
constexpr double CHANCE = 0.001;
/* The calmer half of each spell has at least this share of the stalls, over all spells. */
constexpr double SHARE_MIN = 0.2;

struct counts {
    unsigned steps[2];     /* [is_busy] */
    unsigned stalls[2][2]; /* [is_busy][half] */
};

static struct counts count_stalls(const struct pcs_spell_step *steps, size_t n)
{
    struct counts counts = {};

    for (const struct pcs_spell_step *step = steps; step < steps + n; step++) {
        counts.steps[step->is_busy]++;
        for (int half = 0; half < 2; half++)
            counts.stalls[step->is_busy][half] += step->begins_stall[half];
    }
    return counts;
}

/* @return the probability that a half begins a stall, which is never 0 or 1 */
static double find_rate(const struct counts *counts, bool is_busy)
{
    return (counts->stalls[is_busy][0] + counts->stalls[is_busy][1] + 0.5) /
           (2.0 * counts->steps[is_busy] + 1);
}

/* Mark the likeliest states. Each change costs the logarithm of the number of steps, because it
 * could lie at any of them. */
static void decode(struct pcs_spell_step *steps, size_t n, const double rates[2])
{
    const double change = log((double)n);
    const double of_stall[] = {-log(rates[0]), -log(rates[1])};
    const double of_none[] = {-log1p(-rates[0]), -log1p(-rates[1])};
    double costs[2] = {};

    for (struct pcs_spell_step *step = steps; step < steps + n; step++) {
        const double before[] = {costs[0], costs[1]};
        const int stalls = step->begins_stall[0] + step->begins_stall[1];
        for (int state = 0; state < 2; state++) {
            const bool changes = before[1 - state] + change < before[state];
            step->follows_busy[state] = changes != state;
            costs[state] = (changes ? before[1 - state] + change : before[state]) +
                           stalls * of_stall[state] + (2 - stalls) * of_none[state];
        }
    }
    bool is_busy = costs[1] < costs[0];
    for (size_t t = n; t-- > 0;) {
        steps[t].is_busy = is_busy;
        is_busy = steps[t].follows_busy[is_busy];
    }
}

static bool confirms(const struct counts *counts, int half)
{
    const unsigned busy = counts->stalls[1][half];
    const double share = (double)counts->steps[1] / (counts->steps[0] + counts->steps[1]);

    return busy > 0 && gsl_cdf_binomial_Q(busy - 1, share, busy + counts->stalls[0][half]) < CHANCE;
}

/* @return whether the halves stall in the same spells, and not each in episodes of its own */
static bool are_shared(const struct pcs_spell_step *steps, size_t n)
{
    unsigned all = 0, fewer = 0;

    for (size_t first = 0, end = 0; first < n; first = end) {
        while (end < n && steps[end].is_busy == steps[first].is_busy)
            end++;
        const struct counts spell = count_stalls(steps + first, end - first);
        all += spell.stalls[1][0] + spell.stalls[1][1];
        fewer += MIN(spell.stalls[1][0], spell.stalls[1][1]);
    }
    return fewer >= SHARE_MIN * all;
}

void pcs_spells_find(struct pcs_spell_step *steps, size_t n)
{
    for (size_t t = 0; t < n; t++)
        steps[t].is_busy = false;
    struct counts counts = count_stalls(steps, n);
    const double rate = find_rate(&counts, false);
    double rates[] = {rate / 4, fmin(4 * rate, (1 + rate) / 2)};

    for (int i = 0; i < ITERATIONS; i++) {
        decode(steps, n, rates);
        counts = count_stalls(steps, n);
        rates[0] = find_rate(&counts, false);
        rates[1] = find_rate(&counts, true);
    }
    const bool are_real = confirms(&counts, 0) && confirms(&counts, 1) && are_shared(steps, n);
    for (size_t t = 0; t < n; t++)
        steps[t].is_busy &= are_real;
}
