/*
 * No built-in schedule deadlocks if its exchanges post their receives late, as on a real MPI. Every
 * block here waits for its receive, which is the harder case.
 *
 * Within a round, no delivery disables another, so one order of its blocks stands for all. Small
 * worlds try every order of calls and tokens too, over several rounds and buckets.
 */
#include <criterion/criterion.h>

#include "tests/pcoll/explore.h"

static struct pcoll_world_settings solo_of(int ranks, int schedule, uint32_t steps)
{
    return (struct pcoll_world_settings){.ranks = ranks,
                                         .count = (size_t)ranks,
                                         .schedule = (enum pcoll_schedule_kind)schedule,
                                         .core = {.drawn_n = ranks,
                                                  .arrivals_n = 1,
                                                  .steps = steps,
                                                  .max_staleness = PCOLL_UNBOUNDED},
                                         .receives_late = true};
}

static void expect_clean(const struct pcoll_world_settings *s, struct exploration e)
{
    cr_assert(!e.problem, "schedule %d on %d ranks, %d on a node: %s", s->schedule, s->ranks,
              s->node_ranks, e.problem);
}

static void try_every_order(int ranks, int buckets, uint32_t steps)
{
    for (int schedule = 0; schedule < PCOLL_SCHEDULE_LAST; schedule++) {
        struct pcoll_world_settings s = solo_of(ranks, schedule, steps);
        s.buckets = buckets;
        s.node_ranks = ranks % 2 == 0 ? 2 : 0;
        expect_clean(&s, explore_all(&s, pcoll_world_check_end, ranks > 2));
    }
}

static void try_every_layout(int ranks)
{
    struct pcoll_world_totals totals;

    for (int schedule = 0; schedule < PCOLL_SCHEDULE_LAST; schedule++) {
        const bool has_nodes = schedule == PCOLL_TWO_LEVEL || schedule == PCOLL_MIXED_RADIX;
        struct pcoll_world_settings s = solo_of(ranks, schedule, 2);
        for (s.node_ranks = 1; s.node_ranks <= (has_nodes ? ranks : 1); s.node_ranks++) {
            if (ranks % s.node_ranks == 0)
                expect_clean(&s, explore_random(&s, (uint64_t)ranks, &totals));
        }
    }
}

Test(orders, late_receives_restrict_the_orders)
{
    struct pcoll_world_settings s = solo_of(2, PCOLL_RABENSEIFNER, 2);
    const uint64_t late = explore_all(&s, pcoll_world_check_end, false).states;

    s.receives_late = false;
    cr_assert(late < explore_all(&s, pcoll_world_check_end, false).states);
}

Test(orders, late_receives)
{
    try_every_order(2, 2, 2);
    try_every_order(3, 1, 2);
    for (int ranks = 4; ranks <= 18; ranks++)
        try_every_layout(ranks);
}

Test(orders_long, late_receives)
{
    try_every_order(3, 2, 1);
    try_every_order(4, 1, 2);
    for (int ranks = 19; ranks <= 64; ranks++)
        try_every_layout(ranks);
}
