/*
 * Solo and majority allreduce on four ranks, with times that can be checked by hand.
 *
 * Ranks 0 to 3 compute for 10, 13, 16 and 19 ms in each step, and a round takes only microseconds.
 * A rank that is early waits for the round of its step. A late rank continues at once, and the
 * next round that starts takes its gradient.
 */
#include "tests/helpers/run.h"

enum { RANKS = 4, STEPS = 4, NONE = PCS_TAKEN_LEFT_OVER };

struct rank {
    double call_ms[STEPS]; /* when it calls the allreduce */
    int round[STEPS];      /* which round takes that gradient */
};

static void expect_run(const char *kind, const struct rank ranks[RANKS], double mean_staleness)
{
    const struct run run =
        run_scenario("ranks: 4\nsteps: 4\nwarmup: 0\nseed: 2\ncosts: {preset: ideal}\n"
                     "collective: {kind: %s, bytes: 8}\n"
                     "workload: {compute: 10ms, delay: {distribution: linear-skew, step: 3ms}}\n",
                     kind);

    for (int rank = 0; rank < RANKS; rank++) {
        for (uint32_t step = 0; step < STEPS; step++) {
            const struct pcs_step_row *row = run_step(&run, rank, step);
            cr_expect_float_eq(1e3 * row->arrive_s, ranks[rank].call_ms[step], 0.1,
                               "the call of rank %d in step %u", rank, step);
            cr_expect_eq(row->taken_round, ranks[rank].round[step],
                         "the gradient of rank %d in step %u", rank, step);
        }
    }
    expect_near(run_finish(run).staleness_mean, mean_staleness, 1e-12);
}

/* Rank 0 starts all rounds, at 10, 20, 30 and 40 ms. No rank ever waits. */
Test(solo, the_first_rank_to_arrive_starts_the_round)
{
    const struct rank ranks[RANKS] = {
        {{10, 20, 30, 40}, {0, 1, 2, 3}},
        {{13, 26, 39, 52}, {1, 2, 3, NONE}},
        {{16, 32, 48, 64}, {1, 3, NONE, NONE}},
        {{19, 38, 57, 76}, {1, 3, NONE, NONE}},
    };
    /* Of the 11 gradients that count, five are one step late and two are two steps late. */
    expect_run("solo", ranks, 9.0 / 11);
}

/* The seed draws the ranks 1, 1, 3 and 1, so the rounds start at 13, 26, 57 and 70 ms. */
Test(majority, a_drawn_rank_starts_the_round)
{
    const struct rank ranks[RANKS] = {
        {{10, 23, 36, 67}, {0, 1, 2, 3}},
        {{13, 26, 39, 70}, {0, 1, 2, 3}},
        {{16, 32, 48, 73}, {1, 2, 2, NONE}},
        {{19, 38, 57, 76}, {1, 2, 2, NONE}},
    };
    /* Of the 14 gradients that count, four are one step late. */
    expect_run("majority", ranks, 4.0 / 14);
}
