/*
 * The load of each step, summed over the seeds. What stands out in it is not one seed's chance.
 */
#include <math.h>

#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"
#include "sim/tools/compare/steps/step_log.h"

/* A step that holds more of the waiting than this makes the answer. */
#define WORST_SHARE 0.5
#define WORST_STEPS_MIN 4
/* Waiting below this share of a step is a rounding error. */
#define ROUNDING 1e-9
/* The first steps matter if they move a mean by this share, and by more than chance explains. */
#define START_SHARE 0.02
#define STANDARD_ERRORS 4

static void find_worst_step(struct pcs_step_profile *profile)
{
    double worst_s = 0, sum_s = 0;

    profile->worst_step = 0;
    for (uint32_t t = 0; t < profile->steps; t++) {
        const double waiting_s = profile->loads[t].slowest_s - profile->loads[t].mean_s;
        sum_s += waiting_s;
        if (waiting_s > worst_s) {
            worst_s = waiting_s;
            profile->worst_step = t;
        }
    }
    const bool can_tell = profile->steps >= WORST_STEPS_MIN &&
                          sum_s > ROUNDING * profile->loads[profile->worst_step].mean_s;
    profile->worst_share = can_tell && worst_s > WORST_SHARE * sum_s ? worst_s / sum_s : 0;
}

void pcs_step_profile_add(struct pcs_step_profile *profile, const struct pcs_step_log *log)
{
    if (!profile->loads)
        profile->loads = PCS_NEW(struct pcs_step_load, log->steps);
    profile->steps = log->steps;
    for (uint32_t t = 0; t < log->steps; t++) {
        profile->loads[t].slowest_s += log->at[t].load.slowest_s;
        profile->loads[t].mean_s += log->at[t].load.mean_s;
    }
    find_worst_step(profile);
}

/* @param first_s, rest_s  the same member of the first load of each part */
static bool parts_differ(const double *first_s, uint32_t first_n, const double *rest_s,
                         uint32_t rest_n)
{
    const size_t stride = sizeof(struct pcs_step_load) / sizeof(double);
    const double usual_s = gsl_stats_mean(rest_s, stride, rest_n);
    const double difference_s = fabs(gsl_stats_mean(first_s, stride, first_n) - usual_s);
    const double spread_s = rest_n > 1 ? gsl_stats_sd_m(rest_s, stride, rest_n, usual_s) : 0;

    return difference_s * first_n > START_SHARE * usual_s * (first_n + rest_n) &&
           difference_s > STANDARD_ERRORS * spread_s * sqrt(1.0 / first_n + 1.0 / rest_n);
}

bool pcs_step_profile_starts_unusually(const struct pcs_step_profile *profile, uint32_t steps)
{
    if (steps == 0 || steps >= profile->steps)
        return false;
    const struct pcs_step_load *first = profile->loads, *rest = first + steps;
    return parts_differ(&first->slowest_s, steps, &rest->slowest_s, profile->steps - steps) ||
           parts_differ(&first->mean_s, steps, &rest->mean_s, profile->steps - steps);
}
