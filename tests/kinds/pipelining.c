/*
 * The kind pipe-sgd against its recurrence, and against training with a delay of one step.
 *
 * For the work x of rank i and an allreduce of length C, the recurrence is:
 *
 *     post(i, t)   = max(return(i, t - 1) + x(i, t) + copy_in, end(t)),   end(0) = 0
 *     return(i, t) = post(i, t) + copy_out
 *     end(t + 1)   = max over i of post(i, t) + C
 */
#include <math.h>
#include <string.h>

#include "tests/helpers/run.h"
#include "workloads/train/optimizer.h"
#include "workloads/train/train_set.h"

enum { RANKS_MAX = 16, STEPS = 24, WEIGHTS = 23 };

/* The two copies take 0.064 and 0.128 s. */
#define TIMED                                                                                      \
    "ranks: %d\nsteps: 24\ncollective: {kind: pipe-sgd, bytes: 64, in_place: %s}\n"                \
    "platform: {model: flat}\ncosts: {preset: ideal, copy_in: 1ms, copy_out: 2ms, round: "         \
    "%gs}\n" EXPONENTIAL

/* Messages take microseconds, so costs.round is the length of an allreduce. */
static void check_recurrence(int ranks, bool is_in_place, double allreduce_s)
{
    const struct run run = run_scenario(TIMED, ranks, is_in_place ? "true" : "false", allreduce_s);
    const double copy_s = is_in_place ? 0 : 0.064;
    double return_s[RANKS_MAX] = {}, end_s = 0;

    for (uint32_t step = 0; step < STEPS; step++) {
        double last_post_s = 0;
        for (int rank = 0; rank < ranks; rank++) {
            const struct pcs_step_row *row = run_step(&run, rank, step);
            const double post_s = fmax(return_s[rank] + row->compute_s + copy_s, end_s);
            return_s[rank] = post_s + 2 * copy_s;
            last_post_s = fmax(last_post_s, post_s);
            expect_near(row->return_s, return_s[rank], 1e-4);
            cr_assert(row->round == step && row->taken_round == step + 1 && row->staleness == 1);
            cr_assert(!row->fresh && row->active == 0);
        }
        end_s = last_post_s + allreduce_s;
    }
    expect_near(run_finish(run).sim_time_s, end_s, 1e-4);
}

Test(pipelining, follows_its_recurrence)
{
    for (int ranks = 1; ranks <= RANKS_MAX; ranks += 3) {
        check_recurrence(ranks, true, 0.2);
        check_recurrence(ranks, false, 0.2);
        check_recurrence(ranks, false, 3);
    }
}

#define TRAINED                                                                                    \
    "ranks: 6\nsteps: 24\ncollective: {kind: pipe-sgd, type: float64}\n" EXPONENTIAL               \
    "train: {model: perceptron, dimensions: 4, hidden: 3, classes: 2, points: 256, batch: 24,\n"   \
    "  eval_points: 64, eval_every: 1, momentum: 0.5, decay: 0.5, decay_every: 5}\n"

Test(pipelining, a_step_applies_the_mean_gradient_of_the_previous_one)
{
    const struct run run = run_scenario(TRAINED);
    const struct pcs_train_spec *train = &run.scenario.train;
    struct pcs_train_set *set = pcs_train_set_create(train, run.scenario.seed);
    double weights[WEIGHTS], velocity[WEIGHTS] = {}, previous[WEIGHTS] = {};

    cr_assert_eq(pcs_train_first_weights(set, weights), 0);
    for (uint32_t step = 0; step < STEPS; step++) {
        double gradient[WEIGHTS];
        cr_assert_eq(pcs_train_gradient(set, weights, step, 0, 1, gradient), 0);
        pcs_train_update(train, step, previous, weights, velocity);
        memcpy(previous, gradient, sizeof previous);
        for (int rank = 0; rank < run.scenario.ranks; rank++)
            expect_near(run_step(&run, rank, step)->loss, pcs_train_loss(set, weights), 1e-12);
    }
    pcs_train_update(train, STEPS - 1, previous, weights, velocity);
    expect_near(run.figures.training.loss, pcs_train_loss(set, weights), 1e-12);
    pcs_train_set_destroy(set);
    run_finish(run);
}
