/*
 * From simulations of a rule, with several seeds or resamples, to its row of an answer.
 */
#include <math.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/tools/compare/answer/answer.h"

/* A resample has only ten blocks, so many resamples do not justify fewer deviations than this. */
#define RESAMPLE_DEVIATIONS_MIN 2.4

/* Each figure is a ratio of totals. Averaging ratios would give long runs too little weight. */
struct ratio {
    double above, below;
};

enum figure { STEPS, SAMPLES, STEP_TIME, ON_TIME, AGE };

static struct ratio ratio_of(const struct pcs_answer_runs *runs, int i, enum figure figure)
{
    const struct pcs_answer_sample *s = &runs->samples[i];
    const double waiting_s = runs->waiting[i].step_s;
    /* A scenario's own compute limit drops work of the baseline, too. */
    const double counted = (1 - s->never) / (1 - runs->waiting[i].never);
    const struct ratio ratios[] = {
        [STEPS] = {waiting_s - s->step_s, s->step_s},
        [SAMPLES] = {waiting_s * counted - s->step_s, s->step_s},
        [STEP_TIME] = {s->step_s, 1},
        [ON_TIME] = {s->on_time, 1},
        [AGE] = {s->late > 0 ? s->late_steps / (1 - s->never) : 0, 1},
    };

    return ratios[figure];
}

static struct pcs_estimate estimate(const struct pcs_answer_runs *runs, enum figure figure)
{
    double values[PCS_ANSWER_SEEDS_MAX];
    struct ratio total = {0, 0};

    for (int i = 0; i < runs->seeds; i++) {
        total.above += ratio_of(runs, i, figure).above;
        total.below += ratio_of(runs, i, figure).below;
    }
    const double mean = total.above / total.below;
    const bool is_resampled = runs->resamples > 0;
    const int n = is_resampled ? runs->resamples : runs->seeds;
    if (n < 2)
        return (struct pcs_estimate){mean, NAN, NAN};
    for (int i = 0; i < n; i++) {
        const struct ratio r = ratio_of(runs, is_resampled ? runs->seeds + i : i, figure);
        values[i] = is_resampled ? r.above / r.below : (r.above - mean * r.below) * n / total.below;
    }
    /* Each resample is as uncertain as the log itself, so their spread is not divided by sqrt(n).
     */
    const double t = gsl_cdf_tdist_Pinv(0.975, n - 1);
    const double half = gsl_stats_sd(values, 1, (size_t)n) *
                        (is_resampled ? fmax(t, RESAMPLE_DEVIATIONS_MIN) : t / sqrt(n));
    double least = figure == STEPS || figure == SAMPLES ? -1 : 0;
    /* Rare stalls skew a gain upwards. Its interval shows no loss that no resample has shown. */
    if (is_resampled && mean >= PCS_ANSWER_GAIN_MIN)
        least = fmin(gsl_stats_min(values, 1, (size_t)n), 0);
    return (struct pcs_estimate){mean, fmax(mean - half, least),
                                 figure == ON_TIME ? fmin(mean + half, 1) : mean + half};
}

void pcs_answer_add_sample(struct pcs_answer_sample *sum, const struct pcs_answer_sample *sample,
                           double weight)
{
    sum->step_s += weight * sample->step_s;
    sum->computing_s += weight * sample->computing_s;
    sum->communication_s += weight * sample->communication_s;
    sum->late += weight * sample->late;
    sum->never += weight * sample->never;
    sum->on_time = 1 - sum->late - sum->never;
    sum->late_steps += weight * sample->late_steps;
    if (sum->age_max_steps < sample->age_max_steps)
        sum->age_max_steps = sample->age_max_steps;
}

void pcs_answer_estimate(const struct pcs_answer_runs *runs, struct pcs_answer_rule *rule)
{
    struct pcs_answer_sample mean = {0};

    for (int i = 0; i < runs->seeds; i++)
        pcs_answer_add_sample(&mean, &runs->samples[i], 1.0 / runs->seeds);
    rule->more_steps = estimate(runs, STEPS);
    rule->more_samples = estimate(runs, SAMPLES);
    rule->step_s = estimate(runs, STEP_TIME);
    rule->on_time = estimate(runs, ON_TIME);
    rule->age_steps = estimate(runs, AGE);
    rule->computing_s = mean.computing_s;
    rule->communication_s = mean.communication_s;
    rule->waiting_s = fmax(rule->step_s.mean - mean.computing_s - mean.communication_s, 0);
    rule->never = mean.never;
    rule->age_max_steps = mean.age_max_steps;
    rule->late_by_steps = mean.late > 0 ? mean.late_steps / mean.late : NAN;
}
