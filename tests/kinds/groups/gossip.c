/*
 * Gossip against its recurrence and its definition in docs/algorithms/groups.md.
 */
#include <math.h>
#include <string.h>

#include "tests/helpers/run.h"
#include "workloads/train/optimizer.h"
#include "workloads/train/train_set.h"

Test(gossip, a_rank_waits_for_its_partner_only)
{
    const struct run run =
        run_scenario("ranks: 32\nsteps: 40\ncollective: {bytes: 0, kind: gossip}\n" EXPONENTIAL);
    for (int i = 0; i < 32 * 40; i++) {
        const struct pcs_step_row *call = &run.steps[i];
        const int partner = call->rank ^ 1 << call->step % 5;
        const double last_s = fmax(call->arrive_s, run_step(&run, partner, call->step)->arrive_s);
        cr_assert(call->return_s >= last_s && call->return_s < last_s + 1e-4);
        cr_assert(call->staleness == 0 && call->active == 2);
    }
    run_finish(run);
}

#define DELAYED                                                                                    \
    "ranks: %d\nsteps: 2000\ncollective: {kind: gossip, %s}\ncosts: {preset: %s}\n"                \
    "workload: {compute: {distribution: constant, value: 613.7ms},\n"                              \
    "  delay: {distribution: bernoulli, probability: %g, value: 320ms}}\n"

static double step_s(int ranks, const char *keys, const char *costs)
{
    return FIGURES(DELAYED, ranks, keys, costs, 2.0 / ranks).sim_time_s / 2000;
}

/* The first two figures are those of the recurrence. The tolerance is about three standard errors.
 */
Test(gossip, expected_step_times)
{
    const char *resnet = "layers: resnet50, schedule: recursive-doubling";
    expect_near(step_s(16, "bytes: 0", "ideal"), 0.771, 0.008);
    expect_near(step_s(64, "bytes: 0", "ideal"), 0.710, 0.008);
    expect_near(step_s(16, resnet, "fflib-daint"), 0.819, 0.008);
    expect_near(step_s(64, resnet, "fflib-daint"), 0.757, 0.008);
}

enum { RANKS = 8, STEPS = 12, WEIGHTS = 23 };

#define TRAINED                                                                                    \
    "ranks: 8\nsteps: %d\ncollective: {type: float64, kind: gossip}\n" EXPONENTIAL                 \
    "train: {model: perceptron, dimensions: 4, hidden: 3, classes: 2, points: 256,\n"              \
    "  batch: 16, eval_points: 64, eval_every: 1, %s}\n"

Test(gossip, training_follows_the_definition)
{
    const struct run run = run_scenario(TRAINED, STEPS, "momentum: 0.9");
    struct pcs_train_set *set = pcs_train_set_create(&run.scenario.train, run.scenario.seed);
    double weights[RANKS][WEIGHTS], own[RANKS][WEIGHTS], velocity[RANKS][WEIGHTS] = {{0}};
    for (int rank = 0; rank < RANKS; rank++)
        cr_assert_eq(pcs_train_first_weights(set, weights[rank]), 0);
    for (uint32_t step = 0; step < STEPS; step++) {
        memcpy(own, weights, sizeof own);
        for (int rank = 0; rank < RANKS; rank++) {
            double gradient[WEIGHTS];
            cr_assert_eq(pcs_train_gradient(set, own[rank], step, rank, RANKS, gradient), 0);
            pcs_train_update(&run.scenario.train, step, gradient, own[rank], velocity[rank]);
        }
        for (int rank = 0; rank < RANKS; rank++) {
            for (int i = 0; i < WEIGHTS; i++)
                weights[rank][i] = (own[rank][i] + own[rank ^ 1 << step % 3][i]) / 2;
            expect_near(run_step(&run, rank, step)->loss, pcs_train_loss(set, weights[rank]),
                        1e-12);
        }
    }
    pcs_train_set_destroy(set);
    run_finish(run);
}

/* The learning rate vanishes after the first step, which has made the weights differ. */
Test(gossip, weights_reach_their_mean_after_log2_ranks_rounds)
{
    const char *once = "decay: 1e-100, decay_every: 1";
    cr_expect_gt(FIGURES(TRAINED, 2, once).training.weights_distance, 1e-4);
    cr_expect_lt(FIGURES(TRAINED, 3, once).training.weights_distance, 1e-14);
}
