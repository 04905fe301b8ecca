/*
 * Draws of background shares and reduced links; each purpose and kind has a stream of its own, so
 * that switching one on leaves the others as they were.
 */
#include <math.h>

#include <gsl/gsl_randist.h>

#include "platforms/model.h"
#include "workloads/stream.h"

/* Stored platform files hold whole MB/s, and must still match their scenarios. Below this rate,
   rounding could change a link by more than 0.5 %. */
#define ROUNDED_FROM_MB_PER_S 100

static double take_part(double mb_per_s, double part)
{
    const double left = mb_per_s * part;

    return left < ROUNDED_FROM_MB_PER_S ? left : floor(left + 0.5);
}

static int take_background(const struct pcs_platform_spec *spec, const struct pcs_link_set *set,
                           double *mb_per_s)
{
    gsl_rng *stream = pcs_stream_create(spec->seed, PCS_PURPOSE_BACKGROUND, (uint32_t)set->kind);

    if (!stream)
        return -1;
    for (int i = 0; i < set->n; i++) {
        double share = spec->background_share;

        if (spec->background_spread > 0)
            share += gsl_ran_gaussian_ziggurat(stream, spec->background_spread);
        share = share < 0 ? 0 : share > PCS_BACKGROUND_SHARE_MAX ? PCS_BACKGROUND_SHARE_MAX : share;
        mb_per_s[i] = take_part(mb_per_s[i], 1 - share);
    }
    gsl_rng_free(stream);
    return 0;
}

void pcs_link_reduce(const struct pcs_platform_spec *spec, double *mb_per_s)
{
    *mb_per_s = take_part(*mb_per_s, spec->reduced_to);
}

static int reduce(const struct pcs_platform_spec *spec, const struct pcs_link_set *set,
                  double *mb_per_s)
{
    gsl_rng *stream = pcs_stream_create(spec->seed, PCS_PURPOSE_REDUCED, (uint32_t)set->kind);
    int left = spec->reduced_links;

    if (!stream)
        return -1;
    /* Each choice of links is as likely as any other. */
    for (int i = 0; i < set->n; i++) {
        if ((set->n - i) * gsl_rng_uniform(stream) < left) {
            pcs_link_reduce(spec, &mb_per_s[i]);
            left--;
        }
    }
    gsl_rng_free(stream);
    return 0;
}

int pcs_disturb(const struct pcs_platform_spec *spec, const struct pcs_link_set *set,
                double *mb_per_s)
{
    if (set->kind == PCS_LINK_NONE)
        return 0;
    if (spec->background == set->kind && take_background(spec, set, mb_per_s) < 0)
        return -1;
    return spec->reduced == set->kind ? reduce(spec, set, mb_per_s) : 0;
}
