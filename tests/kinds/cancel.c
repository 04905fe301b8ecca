/*
 * collective.cancel against the closed form of K-sync SGD, and against runs without it.
 */
#include <math.h>
#include <stdcountof.h>

#include "tests/helpers/run.h"

#define K_SYNC                                                                                     \
    "ranks: 8\nsteps: %d\ncosts: {preset: ideal}\n" EXPONENTIAL                                    \
    "collective: {bytes: 8, kind: quorum, arrivals: %d, late: drop, cancel: true}\n"

/* The K-th of 8 exponential times is a sum of exponential times with the rates 8, 7, and so on. */
Test(cancel, a_step_takes_the_kth_of_the_compute_times)
{
    const int steps = 2000, quorums[] = {1, 4, 6};
    for (size_t i = 0; i < countof(quorums); i++) {
        double mean_s = 0, variance = 0;
        for (int rate = 8; rate > 8 - quorums[i]; rate--) {
            mean_s += 1.0 / rate;
            variance += 1.0 / rate / rate;
        }
        const struct pcs_summary_figures figures = FIGURES(K_SYNC, steps, quorums[i]);
        expect_near(figures.sim_time_s / steps, mean_s, 3 * sqrt(variance / steps) / mean_s);
        expect_near(figures.counted_share, quorums[i] / 8.0, 1e-3);
    }
}

Test(cancel, only_late_steps_are_cut_and_they_end_with_their_round)
{
    const struct run run = run_scenario(K_SYNC, 50, 3);
    const struct run whole =
        run_scenario("ranks: 8\nsteps: 50\n" EXPONENTIAL "collective: {bytes: 8, kind: sync}\n");
    for (int i = 0; i < 8 * 50; i++) {
        const struct pcs_step_row *call = &run.steps[i];
        const double drawn_s = run_step(&whole, call->rank, call->step)->compute_s;
        if (call->fresh)
            expect_near(call->compute_s, drawn_s, 1e-6);
        else
            cr_assert(call->taken_round == PCS_TAKEN_LOST && call->compute_s < drawn_s);
        cr_assert_float_eq(call->return_s, run_step(&run, 0, call->step)->return_s, 1e-4);
    }
    run_finish(whole);
    run_finish(run);
}

#define TRAINED                                                                                    \
    "ranks: 4\nsteps: 12\ncollective: {type: float64, %s}\n%s"                                     \
    "train: {model: hyperplane, dimensions: 4, points: 64, batch: 16, eval_points: 16}\n"

Test(cancel, a_quorum_of_all_ranks_trains_like_sync)
{
    const char *all = "kind: quorum, arrivals: 4, late: drop, cancel: true, flush: false";
    expect_near(FIGURES(TRAINED, all, EXPONENTIAL).training.loss,
                FIGURES(TRAINED, "kind: sync", EXPONENTIAL).training.loss, 1e-14);
}

Test(cancel, the_ranks_keep_equal_weights)
{
    const char *half = "kind: quorum, arrivals: 2, late: drop, cancel: true";
    cr_expect_eq(FIGURES(TRAINED, half, EXPONENTIAL).training.weights_distance, 0);
}
