/*
 * The noise that breaks the ties of a rounded log is up to 5 % of the last digit, and at most 0.4 %
 * of the time.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <math.h>

#include "sim/tools/compare/steps/step_log.h"

enum { RANKS = 8, STEPS = 200 };

/** @return the greatest change of a time of @p usual_s, when one rank takes @p digit_s longer */
static double find_noise_s(double usual_s, double digit_s)
{
    double times_s[RANKS * STEPS], noise_s = 0;
    const struct pcs_time_table table = {
        .work_s = times_s, .rank_stride = 1, .step_stride = RANKS, .steps = STEPS};
    const struct pcs_job_layout layout = pcs_job_layout_flat(RANKS);
    struct pcs_step_log log;

    for (int i = 0; i < RANKS * STEPS; i++)
        times_s[i] = usual_s + (i % RANKS == 0 ? digit_s : 0);
    pcs_step_log_init(&log, &table, &layout, RANKS);
    pcs_step_log_break_ties(&log);
    for (int i = 0; i < RANKS * STEPS; i++)
        noise_s = fmax(noise_s, i % RANKS == 0 ? 0 : fabs(log.times_s[i] - usual_s));
    pcs_step_log_fini(&log);
    return noise_s;
}

/* The greatest of 1,400 uniform draws misses the bound by 1 % with a probability below 1e-6. */
Test(rounding, noise_is_a_share_of_the_last_digit)
{
    cr_expect(epsilon_eq(dbl, find_noise_s(0.1, 0.001) / 0.00005, 0.995, 0.005));
}

Test(rounding, noise_is_a_share_of_a_time_with_few_digits)
{
    cr_expect(epsilon_eq(dbl, find_noise_s(0.02, 0.01) / 0.00008, 0.995, 0.005));
}
