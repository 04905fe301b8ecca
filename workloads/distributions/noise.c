/* Interruptions by the operating system. */
#include <math.h>

#include <gsl/gsl_randist.h>

#include "workloads/distribution.h"

static const char *check(const struct pcs_delay_spec *spec, int ranks)
{
    (void)ranks;
    return spec->parameters[1] >= spec->parameters[0]
               ? "the duration of the noise is not less than its period"
               : NULL;
}

static bool start(struct pcs_sampler *sampler, struct pcs_sampler_place *place)
{
    const double *p = sampler->spec->parameters;

    sampler->memory.number =
        p[2] == PCS_NOISE_PHASE_DRAWN ? gsl_ran_flat(place->rng, 0, p[0]) : p[2];
    return true;
}

/* The rest of the interruption that the work starts in, if it does, and all that begin before the
 * work is done; while one lasts nothing is done. */
static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double period = sampler->spec->parameters[0], duration = sampler->spec->parameters[1];
    double since = fmod(step->now_s - sampler->memory.number, period); /* the last one began */

    if (since < 0)
        since += period;
    const double rest = fmax(duration - since, 0);
    const double until_next = rest > 0 ? period - duration : period - since;
    const double met = ceil((step->work_s - until_next) / (period - duration));
    return rest + fmax(met, 0) * duration;
}

const struct pcs_distribution pcs_noise = {
    .name = "noise",
    .help = "periodic interruptions of the work by the operating system",
    .parameters = {{.name = "period",
                    .is_time = true,
                    .is_positive = true,
                    .help = "time between the starts of two interruptions"},
                   {.name = "duration",
                    .is_time = true,
                    .help = "length of an interruption, less than period"},
                   {.name = "phase",
                    .is_time = true,
                    .is_optional = true,
                    .standard = PCS_NOISE_PHASE_DRAWN,
                    .help = "start of the first; default: drawn for each rank"}},
    .draw = draw,
    .ties = PCS_TIED_TO_STEP,
    .check = check,
    .start = start,
};
