/*
 * Aligned copies of odd traces: tiny ones, and those with zeros, ties and extreme times.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>

#include <gsl/gsl_statistics_double.h>

#include "workloads/copies.h"
#include "workloads/stream.h"

static double draw_s(gsl_rng *rng, double share)
{
    constexpr double TIMES_S[] = {1e-9, 0.1, 0.1, 0.3, 7, 1e8};
    const double time_s = TIMES_S[gsl_rng_uniform_int(rng, countof(TIMES_S))];

    return gsl_rng_uniform(rng) < share ? time_s * (double)(1 + gsl_rng_uniform_int(rng, 3)) : 0;
}

static double *draw_times(gsl_rng *rng, size_t ranks, size_t steps)
{
    const double base_s = draw_s(rng, 0.7), noise = 0.5 * (double)gsl_rng_uniform_int(rng, 2);
    const double common_share = pow(gsl_rng_uniform(rng), 2),
                 own_share = gsl_rng_uniform(rng) - 0.3;
    double *times_s = calloc(ranks * steps, sizeof *times_s);

    cr_assert(not(zero(ptr, times_s)));
    for (size_t t = 0; t < steps; t++) {
        const double level_s = base_s + draw_s(rng, common_share);
        for (size_t r = 0; r < ranks; r++)
            times_s[t * ranks + r] =
                level_s * (1 + noise * gsl_rng_uniform(rng)) + draw_s(rng, own_share);
    }
    return times_s;
}

/* The limits must hold before pcs_transfer_apply() rounds to them, because compare transfers the
 * mean of a step like a time. */
static size_t count_excesses(const struct pcs_copies *copies, const struct pcs_shifts *shifts,
                             double longest_s)
{
    const size_t ranks = (size_t)copies->ranks;
    size_t n = 0;

    for (uint32_t t = 0; t < copies->steps; t++) {
        for (uint32_t copy = 1; copy < 5; copy++) {
            const struct pcs_transfer transfer =
                pcs_copies_transfer(copies, pcs_shifts_source(shifts, t, copy), t);
            for (size_t r = 0; r < ranks; r++) {
                const double source_s = copies->times_s[transfer.source * ranks + r];
                const double time_s = pcs_transfer_apply(&transfer, source_s);
                const double exact_s = transfer.offset_s + transfer.scale * source_s;
                n += !(time_s >= 0 && time_s <= longest_s &&
                       fabs(time_s - exact_s) <= 1e-12 * longest_s);
            }
        }
    }
    return n;
}

Test(copies, stay_between_zero_and_the_longest_time)
{
    constexpr uint32_t STEPS[] = {1, 2, 3, 5, 12, 26, 100};

    for (uint64_t seed = 0; seed < 3000; seed++) {
        gsl_rng *rng = pcs_stream_create(seed, PCS_PURPOSE_COMPUTE, 0);
        const size_t ranks = 1 + seed % 17;
        const uint32_t steps = STEPS[seed % countof(STEPS)];
        double *times_s = draw_times(rng, ranks, steps);
        const double longest_s = gsl_stats_max(times_s, 1, ranks * steps);
        struct pcs_copies copies;
        struct pcs_shifts shifts;

        cr_assert(zero(int, pcs_copies_init(&copies, times_s, (int)ranks, steps)));
        cr_assert(zero(int, pcs_shifts_init(&shifts, copies.groups, steps, rng)));
        cr_expect(zero(sz, count_excesses(&copies, &shifts, longest_s)), "seed %d", (int)seed);
        pcs_shifts_fini(&shifts);
        pcs_copies_fini(&copies);
        gsl_rng_free(rng);
    }
}
