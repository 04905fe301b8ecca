/*
 * WAGMA in every order of events for 4 ranks, and in random orders for up to 64. world.c checks
 * each state. PCS_GROUP_ORDERS=N tries N random orders of each size.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>

#include "tests/kinds/groups/world.h"

#define SLOTS (UINT64_C(1) << 24)

/* States are told apart by 64-bit hashes; among a million, a collision has probability 3e-8. */
struct search {
    struct setup setup;
    uint64_t *seen;
    size_t seen_n;
};

static uint64_t mix(uint64_t value)
{
    value *= UINT64_C(0x9e3779b97f4a7c15);
    return value ^ (value >> 29);
}

static bool is_new(struct search *search, const char *world)
{
    uint64_t hash = 1;
    for (size_t i = 0; i < search->setup.world_bytes; i += sizeof hash) {
        uint64_t word;
        memcpy(&word, world + i, sizeof word);
        hash = mix(hash + word);
    }
    uint64_t slot = mix(hash) % SLOTS;
    while (search->seen[slot] && search->seen[slot] != hash)
        slot = (slot + 1) % SLOTS;
    if (search->seen[slot])
        return false;
    search->seen[slot] = hash;
    if (++search->seen_n > SLOTS / 4 * 3)
        cr_assert_fail("too many states");
    return true;
}

static void visit(struct search *search, char *world)
{
    struct event *events = malloc(EVENTS_MAX * sizeof *events);
    char *next = malloc(search->setup.world_bytes);
    if (!events || !next)
        abort();
    for (int n = world_events(&search->setup, world, events); n > 0; n--) {
        memcpy(next, world, search->setup.world_bytes);
        world_apply(&search->setup, next, events[n - 1]);
        if (is_new(search, next))
            visit(search, next);
    }
    free(events);
    free(next);
}

static struct setup wagma(int ranks, int size, uint32_t rounds, uint32_t period, bool is_buffered)
{
    return (struct setup){
        .ranks = ranks,
        .rounds = rounds,
        .grouping = {.kind = PCOLL_GROUPING_ROTATING, .size = size, .global_period = period},
        .is_buffered = is_buffered};
}

/* @return by how many rounds a token was ahead at most */
static uint32_t try_every_order(struct setup setup)
{
    struct search search = {.setup = setup, .seen = calloc(SLOTS, sizeof *search.seen)};
    char *world = world_create(&search.setup);
    cr_assert_not_null(search.seen);
    visit(&search, world);
    printf("groups of %d, %u rounds: %zu states\n", setup.grouping.size, setup.rounds,
           search.seen_n);
    world_destroy(&search.setup, world);
    free(search.seen);
    return search.setup.most_ahead;
}

Test(group_orders, every_order_of_four_ranks)
{
    cr_expect_eq(try_every_order(wagma(4, 2, 3, 0, true)), 2);
    cr_expect_eq(try_every_order(wagma(4, 2, 3, 2, false)), 1);
    cr_expect_eq(try_every_order(wagma(4, 4, 2, 0, true)), 1);
}

/* The calls and blocks of a random set of ranks are usually passed over, so that these ranks lag.
 */
static uint32_t try_random_order(struct setup setup, uint64_t seed)
{
    struct event events[EVENTS_MAX];
    char *world = world_create(&setup);
    const uint64_t slow_ranks = mix(seed) & mix(mix(seed));
    uint64_t counter = seed << 32;
    for (int n; (n = world_events(&setup, world, events)) > 0;) {
        struct event event;
        int tries = 0;
        do
            event = events[mix(mix(++counter)) % (uint64_t)n];
        while (event.kind != TOKEN && (slow_ranks >> event.rank & 1) && ++tries < 50);
        world_apply(&setup, world, event);
    }
    world_destroy(&setup, world);
    return setup.most_ahead;
}

Test(group_orders, random_orders_up_to_64_ranks)
{
    const char *asked = getenv("PCS_GROUP_ORDERS");
    const uint64_t orders_n = asked ? strtoull(asked, NULL, 10) : 12;
    int far_ahead_n = 0;
    for (int ranks = 2; ranks <= RANKS_MAX; ranks *= 2) {
        for (int size = 2; size <= ranks; size *= 2) {
            for (uint64_t seed = 1; seed <= orders_n; seed++) {
                const struct setup setup = wagma(ranks, size, ROUNDS_MAX, seed % 3 * 4, seed % 2);
                far_ahead_n += try_random_order(setup, seed) > 1;
            }
        }
    }
    cr_expect_gt(far_ahead_n, 0, "no rank has heard of a round that was more than one ahead");
}
