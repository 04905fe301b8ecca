/*
 * Training under WAGMA and with the in-order result.
 */
#include "tests/helpers/run.h"
#include "workloads/train/optimizer.h"
#include "workloads/train/train_set.h"

enum { RANKS = 8, STEPS = 30, WEIGHTS = 23 };

#define TRAINED                                                                                    \
    "ranks: 8\nsteps: 30\ncollective: {type: float64, kind: %s}\n" EXPONENTIAL                     \
    "train: {model: perceptron, dimensions: 4, hidden: 3, classes: 2, points: 256,\n"              \
    "  batch: 16, eval_points: 64, eval_every: 1, momentum: 0.9}\n"

Test(training, in_order_keeps_the_weights_identical_under_momentum)
{
    const struct run run = run_scenario(TRAINED, "solo, buckets: 2, result: in-order");
    const struct pcs_summary_figures cumulative =
        FIGURES(TRAINED, "solo, buckets: 2, result: cumulative");
    for (int i = 0; i < RANKS * STEPS; i++)
        cr_assert_eq(run.steps[i].round, run.steps[i].step);
    cr_expect_gt(run.figures.staleness_max, 2);
    cr_expect_eq(run.figures.training.weights_distance_max, 0);
    cr_expect_gt(cumulative.training.weights_distance, 1e-3);
    cr_expect_eq(run.figures.sim_time_s, cumulative.sim_time_s);
    run_finish(run);
}

/* WAGMA written out sequentially, from the recorded rounds of each call. */
struct replay {
    struct run run;
    struct pcs_train_set *set;
    double posted[RANKS][STEPS + 1][WEIGHTS]; /* the first weights, then those of each call */
    double velocity[RANKS][WEIGHTS];
};

static void train_locally(struct replay *r, int rank, uint32_t step)
{
    double *weights = r->posted[rank][step + 1], gradient[WEIGHTS];
    cr_assert_eq(pcs_train_gradient(r->set, weights, step, rank, RANKS, gradient), 0);
    pcs_train_update(&r->run.scenario.train, step, gradient, weights, r->velocity[rank]);
}

static const double *taken_weights(const struct replay *r, int rank, uint32_t round)
{
    uint32_t calls = 0;
    while (calls < STEPS && run_step(&r->run, rank, calls)->taken_round <= round)
        calls++;
    return r->posted[rank][calls];
}

static void answer(struct replay *r, const struct pcs_step_row *call)
{
    const struct pcoll_grouping grouping = pcs_grouping_of(&r->run.scenario.collective);
    const struct pcoll_members group = pcoll_group_of(&grouping, RANKS, call->round, call->rank);
    double last[WEIGHTS];
    double *weights = call->step + 1 < STEPS ? r->posted[call->rank][call->step + 2] : last;
    for (int i = 0; i < WEIGHTS; i++) {
        double sum = call->fresh ? 0 : r->posted[call->rank][call->step + 1][i];
        for (int member = 0; member < group.size; member++)
            sum += taken_weights(r, pcoll_member(&group, member), call->round)[i];
        weights[i] = sum / (group.size + !call->fresh);
    }
    expect_near(call->loss, pcs_train_loss(r->set, weights), 1e-12);
    if (weights != last)
        train_locally(r, call->rank, call->step + 1);
}

/* Late ranks contribute the first weights, which are not zero, until their first call. */
Test(training, wagma_follows_its_definition)
{
    struct replay r = {.run = run_scenario(TRAINED, "wagma, group: 4, sync_period: 10")};
    cr_assert_eq(pcs_train_elements(&r.run.scenario.train), WEIGHTS);
    r.set = pcs_train_set_create(&r.run.scenario.train, r.run.scenario.seed);
    for (int rank = 0; rank < RANKS; rank++) {
        cr_assert_eq(pcs_train_first_weights(r.set, r.posted[rank][0]), 0);
        cr_assert_eq(pcs_train_first_weights(r.set, r.posted[rank][1]), 0);
        train_locally(&r, rank, 0);
    }
    for (uint32_t round = 0; round < STEPS; round++) {
        for (int i = 0; i < RANKS * STEPS; i++) {
            if (r.run.steps[i].round == round)
                answer(&r, &r.run.steps[i]);
        }
    }
    cr_expect_gt(r.run.figures.staleness_max, 2);
    cr_expect_eq(r.run.figures.training.weights_distance, 0, "the last round is global");
    pcs_train_set_destroy(r.set);
    run_finish(r.run);
}
