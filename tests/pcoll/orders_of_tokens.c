/*
 * The broadcast that starts a round, alone, under every order of its tokens: all ranks are
 * told.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "tests/helpers/role_of.h"
#include "tests/pcoll/explore.h"

static const char *everyone_started(const struct pcoll_world *world,
                                    const struct pcoll_tables *tables)
{
    for (int r = 0; r < pcoll_tables_ranks(tables); r++)
        if (!pcoll_world_is_started(world, tables, r))
            return "a rank was never told";
    return NULL;
}

/* Given initiators. */
static struct pcoll_role draw_given(void *context, uint32_t round, int rank)
{
    (void)round;
    return role_of(rank, context, 2);
}

static struct exploration broadcast(int ranks, int first, int second, bool first_token_only)
{
    int initiators[2] = {first, second};
    struct pcoll_world_settings s = {
        .ranks = ranks,
        .count = 0,
        .schedule = PCOLL_RECURSIVE_DOUBLING,
        .core = {.drawn_n = first == second ? 1 : 2,
                 .arrivals_n = 1,
                 .steps = 1,
                 .max_staleness = PCOLL_UNBOUNDED},
        .draw = draw_given,
        .draw_context = initiators,
        .eager = true,
        .activation_only = true,
        .first_token_only = first_token_only,
    };
    return explore_all(&s, everyone_started, false);
}

Test(orders_wide, broadcast_tells_everyone)
{
    for (int ranks = 2; ranks <= 7; ranks++) {
        for (int first = 0; first < ranks; first++) {
            for (int second = first; second < ranks; second++) {
                struct exploration e = broadcast(ranks, first, second, false);
                cr_assert(e.problem == NULL, "P=%d, initiators %d and %d: %s", ranks, first, second,
                          e.problem);
                cr_assert(e.ends > 0);
            }
        }
    }
}

/* Acting on the first token only, as in a binomial tree, leaves ranks out when wrapped tokens come
   first: with P = 5 from one initiator, with P = 7 from two. This search finds both, and finds
   nothing where the naive rule happens to be enough (powers of two, P = 6). */
Test(orders, acting_on_the_first_token_only_is_caught)
{
    cr_assert(broadcast(5, 0, 0, true).problem != NULL, "P=5 from one initiator");
    cr_assert(broadcast(7, 0, 3, true).problem != NULL, "P=7 from two initiators");
    cr_assert(broadcast(7, 0, 0, true).problem == NULL, "P=7 from one initiator");
    for (int second = 0; second < 6; second++)
        cr_assert(broadcast(6, 0, second, true).problem == NULL, "P=6");
    cr_assert(broadcast(4, 0, 0, true).problem == NULL, "P=4");
}
