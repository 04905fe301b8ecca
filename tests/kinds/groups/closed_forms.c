/*
 * Times and bytes of WAGMA and hierarchical SGD against their closed forms.
 *
 * W is the size of the weights, and level j has the period h_j and the size S_j. A single level H x
 * P is local-sgd with every: H. A rank sends the sum over j of (1/h_j - 1/h_j+1) 2W(S_j - 1)/S_j
 * bytes per step. Without a network, a period of level j is the maximum of S_j/S_j-1 sums of
 * h_j/h_j-1 independent periods of the level below.
 *
 * WAGMA with one group has the times of solo, and without a network the step time of local-sgd with
 * every = sync_period. In a group of S, a rank sends W log2 S bytes by recursive doubling, and 2W(S
 * - 1)/S by halving.
 */
#include <math.h>

#include "tests/helpers/run.h"

static void expect_same_calls(const char *kind, const char *other_kind, const char *platform)
{
#define SCENARIO                                                                                   \
    "ranks: 16\nsteps: 40\nplatform: {%s}\ncollective: {bytes: 400MB, kind: %s}\n" EXPONENTIAL
    const struct run a = run_scenario(SCENARIO, platform, kind);
    const struct run b = run_scenario(SCENARIO, platform, other_kind);
    for (int i = 0; i < 16 * 40; i++) {
        const struct pcs_step_row *x = &a.steps[i], *y = &b.steps[i];
        cr_assert(x->return_s == y->return_s && x->taken_round == y->taken_round &&
                      x->active == y->active && x->bytes_sent == y->bytes_sent,
                  "%s, row %d", kind, i);
    }
    run_finish(a);
    run_finish(b);
}

Test(groups, one_group_of_all_ranks_is_an_existing_kind)
{
    const char *const platforms[] = {"model: aries", "preset: h100-ndr"};
    for (int i = 0; i < 2; i++) {
        expect_same_calls("hierarchical-sgd, levels: 4x16", "local-sgd, every: 4", platforms[i]);
        expect_same_calls("wagma, group: 16", "solo, sync_period: 10", platforms[i]);
    }
}

Test(groups, wagma_with_free_messages_takes_as_long_as_local_sgd)
{
#define FREE "ranks: 32\nsteps: 80\ncollective: {bytes: 0, kind: %s}\n" EXPONENTIAL
    expect_near(FIGURES(FREE, "wagma, group: 4, sync_period: 8").sim_time_s,
                FIGURES(FREE, "local-sgd, every: 8").sim_time_s, 1e-5);
}

/* Headers and tokens add less than a millionth to weights of 1 GiB. */
static double weights_sent_per_step(const char *kind)
{
    return FIGURES("ranks: 64\nsteps: 8\ncollective: {bytes: 1GiB, kind: %s}\n", kind).bytes_sent /
           (64 * 8 * 0x1p30);
}

Test(groups, bytes)
{
    expect_near(weights_sent_per_step("hierarchical-sgd, levels: 2x8/4x32/8x64"), 0.92578125, 1e-6);
    expect_near(weights_sent_per_step("wagma, schedule: recursive-doubling"), 3, 1e-6);
    expect_near(weights_sent_per_step("wagma, schedule: rabenseifner"), 2 * 7 / 8.0, 1e-6);
}

#define STALLS                                                                                     \
    "ranks: 64\nsteps: %d\ncollective: {bytes: 0, kind: hierarchical-sgd, levels: %s}\n"           \
    "workload: {compute: {distribution: constant, value: 55ms},\n"                                 \
    "  delay: {distribution: bernoulli, probability: 0.02, value: 1s}}\n"

/* The tolerance is about three standard errors of 500 periods. */
Test(groups, expected_step_time_of_hierarchical_sgd)
{
    expect_near(FIGURES(STALLS, 4000, "2x8/4x32/8x64").sim_time_s / 4000, 0.4134, 0.035);
    expect_near(FIGURES(STALLS, 4000, "4x32/8x64").sim_time_s / 4000, 0.3345, 0.03);
    expect_near(FIGURES(STALLS, 4000, "8x64").sim_time_s / 4000, 0.2441, 0.04);
}

Test(groups, a_level_waits_for_its_own_group_only)
{
    const int sizes[] = {1, 8, 1, 32, 1, 8, 1, 64};
    const struct run run = run_scenario(STALLS, 32, "2x8/4x32/8x64");
    for (int i = 0; i < 64 * 32; i++) {
        const struct pcs_step_row *call = &run.steps[i];
        const int size = sizes[call->step % 8], first = call->rank / size * size;
        double last_s = 0;
        for (int rank = first; rank < first + size; rank++)
            last_s = fmax(last_s, run_step(&run, rank, call->step)->arrive_s);
        cr_assert(call->return_s >= last_s && call->return_s < last_s + 1e-4);
        cr_assert(size == 1 ? call->staleness == 1 : call->staleness == 0 && call->active == size);
    }
    run_finish(run);
}

/* The model of GPU clusters must not hide these bytes behind traffic that the round lacks. */
Test(groups, a_group_inside_a_node_takes_as_long_as_that_node_alone)
{
#define GPUS                                                                                       \
    "ranks: %d\nsteps: 1\nplatform: {preset: h100-ndr}\ncollective: {bytes: 1GB, kind: %s}\n"
    expect_near(FIGURES(GPUS, 64, "hierarchical-sgd, levels: 1x8/2x64").sim_time_s,
                FIGURES(GPUS, 8, "sync").sim_time_s, 1e-9);
}
