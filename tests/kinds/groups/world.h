/*
 * WAGMA's protocol cores in memory, with every message held until a test delivers it. A world has
 * no pointer into itself, so copying its bytes copies its state.
 */
#ifndef TESTS_GROUPS_WORLD_H
#define TESTS_GROUPS_WORLD_H

#include "sim/pcoll/group/grouping.h"

enum { RANKS_MAX = 64, ROUNDS_MAX = 12, DISTANCES_MAX = 6, PARTITIONS_MAX = 7 };
enum { EVENTS_MAX = RANKS_MAX * (2 + ROUNDS_MAX * DISTANCES_MAX) };

/** What all states of a run share. */
struct setup {
    int ranks;
    uint32_t rounds;
    struct pcoll_grouping grouping;
    bool is_buffered; /**< a block leaves at once; otherwise only when it is received */
    /* Filled by the functions below. */
    struct pcoll_schedule *schedules[RANKS_MAX][PARTITIONS_MAX];
    size_t core_bytes, rank_bytes, world_bytes;
    uint32_t most_ahead; /**< rounds by which a token was ahead of its receiver */
};

struct event {
    enum { CALL, TOKEN, BLOCK } kind;
    int rank, distance;
    uint32_t round;
};

/** @return the first state, of setup->world_bytes */
char *world_create(struct setup *setup);
void world_destroy(struct setup *setup, char *world);

/** List what can happen next. Fails the test if a call waits for a late rank outside a global
 *  round, or if nothing can happen before the end. @return the number of events */
int world_events(const struct setup *setup, char *world, struct event events[EVENTS_MAX]);

/** Fails the test unless each round runs once, in order, and sums exactly the rank's group. */
void world_apply(struct setup *setup, char *world, struct event event);

#endif
