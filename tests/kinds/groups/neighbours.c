/*
 * D-PSGD and SGP against their recurrences and their definitions in docs/algorithms/groups.md.
 *
 * Without a network, a rank of D-PSGD with B blocks ends a step at the last arrival among the ranks
 * i - B to i + B, and one of SGP among i, i - d, ..., i - Bd for the step's distance d. They send
 * twice and once the weights. D-PSGD conserves the mean, and disagreement shrinks by the factor (1
 * + 2 cos(2 pi / P)) / 3 per round.
 */
#include <math.h>
#include <string.h>

#include "tests/helpers/run.h"
#include "workloads/train/optimizer.h"
#include "workloads/train/train_set.h"

enum { TIMED_STEPS = 30, RANKS_MAX = 13, TRAINED_STEPS = 10, WEIGHTS = 23 };

#define TIMED "ranks: %d\nsteps: %d\ncollective: {bytes: 4800, kind: %s, blocks: %d}\n" EXPONENTIAL

static int distance_of(int ranks, uint32_t step)
{
    return 1 << step % (uint32_t)ceil(log2(ranks));
}

static double arrival_s(const struct run *run, const struct pcs_step_row *call, int offset)
{
    const int ranks = run->scenario.ranks;
    return run_step(run, ((call->rank + offset) % ranks + ranks) % ranks, call->step)->arrive_s;
}

static void check_ring(int ranks, int blocks)
{
    const struct run run = run_scenario(TIMED, ranks, TIMED_STEPS, "d-psgd", blocks);
    for (int i = 0; i < ranks * TIMED_STEPS; i++) {
        const struct pcs_step_row *call = &run.steps[i];
        double last_s = 0;
        for (int hops = -blocks; hops <= blocks; hops++)
            last_s = fmax(last_s, arrival_s(&run, call, hops));
        cr_assert(call->return_s >= last_s && call->return_s < last_s + 1e-3);
        cr_assert(call->staleness == 0 && call->active == 3);
        cr_assert_eq(call->messages_sent, 2L * blocks);
        cr_assert_eq(call->bytes_sent, 2L * (4800 + PCS_HEADER_BYTES * blocks));
    }
    run_finish(run);
}

Test(neighbours, d_psgd_waits_for_the_ranks_within_one_hop_per_block)
{
    check_ring(3, 1);
    check_ring(7, 2);
    check_ring(12, 1);
    check_ring(12, 2);
    check_ring(12, 12);
}

static void check_shifts(int ranks, int blocks)
{
    const struct run run = run_scenario(TIMED, ranks, TIMED_STEPS, "sgp", blocks);
    for (int i = 0; i < ranks * TIMED_STEPS; i++) {
        const struct pcs_step_row *call = &run.steps[i];
        double last_s = 0;
        for (int hops = 0; hops <= blocks; hops++)
            last_s = fmax(last_s, arrival_s(&run, call, -hops * distance_of(ranks, call->step)));
        cr_assert(call->return_s >= last_s && call->return_s < last_s + 1e-3);
        cr_assert(call->staleness == 0 && call->active == 2);
        cr_assert_eq(call->bytes_sent, 4800 + (int64_t)PCS_HEADER_BYTES * blocks);
    }
    run_finish(run);
}

Test(neighbours, sgp_waits_for_one_sender_per_block)
{
    check_shifts(3, 1);
    check_shifts(12, 1);
    check_shifts(12, 2);
    check_shifts(13, 12);
    check_shifts(16, 3);
}

#define TRAINED                                                                                    \
    "ranks: %d\nsteps: %d\ncollective: {type: float64, %s}\n" EXPONENTIAL                          \
    "train: {model: perceptron, dimensions: 4, hidden: 3, classes: 2, points: 256,\n"              \
    "  batch: 39, eval_points: 64, eval_every: 1, %s}\n"
/* The learning rate vanishes after the first step, which has made the weights differ. */
#define ONE_UPDATE "decay: 1e-100, decay_every: 1"

static void check_training(int ranks, const char *keys)
{
    const struct run run = run_scenario(TRAINED, ranks, TRAINED_STEPS, keys, "momentum: 0.9");
    const bool is_ring = run.scenario.collective.kind == PCS_KIND_D_PSGD;
    struct pcs_train_set *set = pcs_train_set_create(&run.scenario.train, run.scenario.seed);
    double weights[RANKS_MAX][WEIGHTS], own[RANKS_MAX][WEIGHTS];
    double velocity[RANKS_MAX][WEIGHTS] = {{0}};
    for (int rank = 0; rank < ranks; rank++)
        cr_assert_eq(pcs_train_first_weights(set, weights[rank]), 0);
    for (uint32_t step = 0; step < TRAINED_STEPS; step++) {
        memcpy(own, weights, sizeof own);
        for (int rank = 0; rank < ranks; rank++) {
            double gradient[WEIGHTS];
            cr_assert_eq(pcs_train_gradient(set, own[rank], step, rank, ranks, gradient), 0);
            pcs_train_update(&run.scenario.train, step, gradient, own[rank], velocity[rank]);
        }
        for (int rank = 0; rank < ranks; rank++) {
            const int distance = is_ring ? 1 : distance_of(ranks, step);
            const double *before = own[(rank + ranks - distance) % ranks];
            const double *after = own[(rank + 1) % ranks];
            for (int i = 0; i < WEIGHTS; i++)
                weights[rank][i] = is_ring ? (before[i] + own[rank][i] + after[i]) / 3
                                           : (before[i] + own[rank][i]) / 2;
            expect_near(run_step(&run, rank, step)->loss, pcs_train_loss(set, weights[rank]),
                        1e-12);
        }
    }
    pcs_train_set_destroy(set);
    run_finish(run);
}

Test(neighbours, training_follows_the_definitions)
{
    check_training(4, "kind: d-psgd");
    check_training(13, "kind: d-psgd, blocks: 5");
    check_training(3, "kind: sgp");
    check_training(13, "kind: sgp, blocks: 30"); /* Some of these blocks are empty. */
}

static struct pcs_summary_figures train(int ranks, int steps, const char *kind, const char *keys)
{
    return FIGURES(TRAINED, ranks, steps, kind, keys);
}

Test(neighbours, d_psgd_on_three_ranks_trains_like_sync)
{
    expect_near(train(3, 20, "kind: d-psgd", "momentum: 0.9").training.loss,
                train(3, 20, "kind: sync, flush: false", "momentum: 0.9").training.loss, 1e-12);
}

Test(neighbours, sgp_gives_the_update_of_sync_after_log2_ranks_rounds)
{
    const struct pcs_summary_figures mixed = train(8, 3, "kind: sgp", ONE_UPDATE);
    cr_expect_gt(train(8, 2, "kind: sgp", ONE_UPDATE).training.weights_distance, 1e-4);
    cr_expect_lt(mixed.training.weights_distance, 1e-14);
    expect_near(mixed.training.loss, train(8, 3, "kind: sync", ONE_UPDATE).training.loss, 1e-12);
}

Test(neighbours, averaging_conserves_the_mean_of_the_weights)
{
    const double mean_loss = train(7, 1, "kind: sync", ONE_UPDATE).training.loss;
    expect_near(train(7, 200, "kind: d-psgd", ONE_UPDATE).training.loss, mean_loss, 1e-12);
    expect_near(train(7, 200, "kind: sgp", ONE_UPDATE).training.loss, mean_loss, 1e-12);
}

Test(neighbours, disagreement_on_the_ring_shrinks_by_the_second_eigenvalue)
{
    const double before = train(12, 60, "kind: d-psgd", ONE_UPDATE).training.weights_distance;
    const double after = train(12, 61, "kind: d-psgd", ONE_UPDATE).training.weights_distance;
    expect_near(after / before, (1 + 2 * cos(2 * acos(-1) / 12)) / 3, 1e-4);
}
