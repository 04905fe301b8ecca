/*
 * Partial kinds with collective.every, against the blocking kinds and against their definition.
 */
#include <math.h>
#include <stdcountof.h>
#include <string.h>

#include "tests/helpers/run.h"
#include "workloads/train/optimizer.h"
#include "workloads/train/train_set.h"

enum { RANKS = 6, STEPS = 48, EVERY = 4, WEIGHTS = 23 };

#define TRAINED                                                                                    \
    "ranks: 6\nsteps: 48\ncollective: {type: float64, every: 4, %s}\n" EXPONENTIAL                 \
    "train: {model: perceptron, dimensions: 4, hidden: 3, classes: 2, points: 256,\n"              \
    "  batch: 24, eval_points: 64, eval_every: 4}\n"
#define ALL "kind: quorum, arrivals: 6"

Test(local_steps, a_quorum_of_all_ranks_trains_like_the_blocking_kinds)
{
    const char *const pairs[][2] = {
        {ALL ", flush: false", "kind: sync"},
        {ALL ", average: weights", "kind: local-sgd"},
        {ALL ", average: weights, outer: {rate: 0.7, momentum: 0.9}", "kind: diloco"}};
    for (size_t i = 0; i < countof(pairs); i++)
        expect_near(FIGURES(TRAINED, pairs[i][0]).training.loss,
                    FIGURES(TRAINED, pairs[i][1]).training.loss, 1e-13);
}

/* Each rank adds the change of its H local steps to the round that took them, if any did. */
static void check_changes(const char *keys)
{
    const struct run run = run_scenario(TRAINED, keys);
    struct pcs_train_set *set = pcs_train_set_create(&run.scenario.train, run.scenario.seed);
    double global[WEIGHTS], sums[STEPS][WEIGHTS] = {{0}};
    int late_n = 0;
    cr_assert_eq(pcs_train_first_weights(set, global), 0);
    for (uint32_t last = EVERY - 1; last < STEPS; last += EVERY) {
        for (int rank = 0; rank < RANKS; rank++) {
            const int64_t taken = run_step(&run, rank, last)->taken_round;
            double own[WEIGHTS], gradient[WEIGHTS];
            memcpy(own, global, sizeof own);
            for (uint32_t step = last + 1 - EVERY; step <= last; step++) {
                cr_assert_eq(run_step(&run, rank, step)->taken_round, taken);
                cr_assert_eq(pcs_train_gradient(set, own, step, rank, RANKS, gradient), 0);
                pcs_train_update(&run.scenario.train, step, gradient, own, NULL);
            }
            for (int i = 0; taken >= 0 && i < WEIGHTS; i++)
                sums[taken][i] += own[i] - global[i];
            late_n += taken != last;
        }
        for (int i = 0; i < WEIGHTS; i++)
            global[i] += sums[last][i] / RANKS;
        for (int rank = 0; rank < RANKS; rank++)
            expect_near(run_step(&run, rank, last)->loss, pcs_train_loss(set, global), 1e-12);
    }
    cr_expect_gt(late_n, 10);
    pcs_train_set_destroy(set);
    run_finish(run);
}

Test(local_steps, late_changes_of_the_weights_count_later_or_never)
{
    check_changes("kind: solo, average: weights");
    check_changes("kind: quorum, arrivals: 4, average: weights, late: drop");
    check_changes("kind: majority, average: weights, late: replace, buckets: 2");
}

#define TIMED "ranks: 6\nsteps: 96\ncollective: {bytes: 8, kind: solo, every: 4, %s}\n" EXPONENTIAL

Test(local_steps, the_period_and_the_bound_count_rounds)
{
    const struct run run = run_scenario(TIMED, "sync_period: 3");
    for (uint32_t step = EVERY - 1; step < 96; step += EVERY)
        cr_expect_eq(run_step(&run, 0, step)->active == RANKS && run_step(&run, 0, step)->fresh,
                     (step + 1) % 12 == 0, "step %u", step);
    run_finish(run);
    cr_expect_eq(FIGURES(TIMED, "max_staleness: 1").staleness_max, 2 * EVERY - 1);
}

Test(local_steps, a_local_step_shows_the_round_that_the_rank_last_received)
{
    const struct run run = run_scenario(TIMED, "result: latest");
    for (int i = 0; i < RANKS * 96; i++) {
        const struct pcs_step_row *call = &run.steps[i];
        if (call->step < EVERY || (call->step + 1) % EVERY == 0)
            continue;
        const struct pcs_step_row *before = run_step(&run, call->rank, call->step - 1);
        cr_assert(call->round == before->round && call->active == before->active);
    }
    run_finish(run);
}
