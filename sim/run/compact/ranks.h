/*
 * The layout of compact ranks. With many ranks, most time goes into cache misses, so a message
 * touches only two cache lines of each rank, one step, and a shape that many steps share.
 */
#ifndef PCS_RUN_COMPACT_RANKS_H
#define PCS_RUN_COMPACT_RANKS_H

#include "sim/machine/built_in/machine.h"
#include "sim/run/rank/collective.h"
#include "sim/run/rank/work.h"

/** All of a step but its partners and links. Equal shapes have equal bytes. */
struct pcs_shape {
    struct pcs_flow_terms flow;
    double send_s, receive_s, add_s;
    uint8_t op; /**< an enum pcoll_step_op */
    bool sends, receives, counts_ranks, is_last;
    bool is_buffered, awaits_departure, is_asked_early;
};

/** Equal steps of a schedule, one after the other. The next ones follow the last link. */
struct pcs_steps {
    int to, from, shape, n;
    int wires[];
};

struct pcs_compact_parcel {
    struct pcs_compact_parcel *next;
    int from, to;
    union {
        struct pcoll_signal signal;
        uint32_t counts[2]; /**< of the fresh and the stale ranks in a block */
    };
    uint8_t port, state; /**< an enum pcs_parcel_state */
    bool awaits_departure, is_asked_early;
    struct pcs_flow flow; /**< last: its links follow */
};

/** Their order is that in which a helper polls. */
enum { PCS_WAKES, PCS_TOKENS, PCS_REPORTS, PCS_BLOCKS };

struct pcs_compact_actor {
    struct pcs_event wake; /**< first: it leads to its actor */
    struct pcoll_runner runner;
    struct pcs_compact *all;
    struct pcs_compact_rank *rank;
};

struct pcs_compact_rank {
    alignas(PCS_CACHE_LINE) struct pcs_compact_actor main; /**< the helper, if there is one */
    struct pcs_compact_parcel *blocks; /**< of all senders, in the order in which they were sent */
    struct pcs_compact_parcel *block;  /**< that the step receives, once it has been sent */
    const struct pcs_steps *steps;
    const struct pcs_shape *shape;
    double latest_block_s;
    uint32_t fresh, stale;
    int asked;      /**< the sender of the step's block plus one, until that is sent; or 0 */
    int steps_left; /**< of `steps`, that have not begun */
    enum : uint8_t { PCS_BY_APPLICATION, PCS_BY_HELPER, PCS_BY_NOBODY } driver;
    enum : uint8_t { PCS_HAS_LEFT, PCS_IS_LEAVING, PCS_HAS_LEFT_UNSEEN } departure;
    uint8_t reasons[2]; /**< an enum pcs_reason for the application and for the helper */
    bool wants_block, has_signals;
};
static_assert(sizeof(struct pcs_compact_rank) == 2 * (size_t)PCS_CACHE_LINE);

/** What a rank needs only a few times in a round. */
struct pcs_compact_rest {
    struct pcs_compact_actor application; /**< beside a helper */
    struct pcs_compact_parcel *signals[PCS_BLOCKS], *news, *outgoing[2];
    pcoll_stage *after_call;
    const struct pcs_steps *first_steps;
    uint64_t bytes; /**< of its blocks in a round */
    uint32_t blocks_n, step;
    double begin_s;
    bool is_woken, is_stopping, has_initiated, has_acted;
    struct pcs_work *work;
    struct pcs_collective collective;
    struct pcs_record record;
    struct pcoll_core core;
    struct pcoll_schedule schedule; /**< for the core, without steps */
};

struct pcs_compact {
    struct pcs_machine machine; /**< first: it leads to the rest */
    struct pcoll_host *host;    /**< The records of all ranks ask it for the time. */
    struct pcs_simulation *simulation;
    struct pcs_compact_rank *ranks;
    struct pcs_compact_rest *rests;
    struct pcs_shape *shapes;
    struct pcs_compact_parcel *spare;
    struct pcoll_costs costs, own_costs; /**< of the collective, and of the step loop */
    struct pcoll_spec spec;
    size_t bytes; /**< of a gradient */
    uint32_t blocks_n;
    int ranks_n, shapes_n;
    struct pcs_compact_slab *slabs;
};

static inline struct pcs_compact_actor *pcs_compact_actor(struct pcoll_runner *r)
{
    return (void *)((char *)r - offsetof(struct pcs_compact_actor, runner));
}

static inline int pcs_compact_number(const struct pcs_compact_actor *a)
{
    return (int)(a->rank - a->all->ranks);
}

static inline struct pcs_compact_rest *pcs_compact_rest(struct pcoll_runner *r)
{
    return &pcs_compact_actor(r)->all->rests[pcs_compact_number(pcs_compact_actor(r))];
}

static inline const struct pcs_steps *pcs_next_steps_of(const struct pcs_compact_rank *rank)
{
    return (const void *)(rank->steps->wires + rank->shape->flow.hops_n);
}

static inline struct pcs_compact_parcel *pcs_compact_parcel(const void *flow)
{
    return (void *)((uintptr_t)flow - offsetof(struct pcs_compact_parcel, flow));
}

static inline size_t pcs_compact_signal_bytes(const struct pcs_compact_parcel *parcel)
{
    return parcel->port == PCS_WAKES ? PCOLL_WAKE_BYTES : sizeof parcel->signal;
}

static inline bool pcs_compact_spend(struct pcoll_runner *r, double seconds)
{
    struct pcs_compact_actor *a = pcs_compact_actor(r);
    if (seconds < PCOLL_LEAST_CHARGE_S)
        return true;
    pcs_kernel_schedule(&a->all->machine.traffic.kernel, &a->wake, seconds);
    return false;
}

/* run.c. A failure ends the run. Memory is all zeros, and lasts until the end. */
void *pcs_compact_allocate(struct pcs_compact *all, size_t bytes);
void pcs_compact_check(struct pcs_compact *all, enum pcoll_status status);

/* plan.c */
void pcs_compact_plan(struct pcs_compact *all);

/* mail.c */
void pcs_compact_wake(struct pcs_compact_rank *rank, bool is_helper, enum pcs_reason reason);
struct pcs_compact_parcel *pcs_compact_create(struct pcs_compact_actor *from, int to, int port);
void pcs_compact_release(struct pcs_compact *all, struct pcs_compact_parcel *parcel);
void pcs_compact_post_signal(struct pcs_compact *all, struct pcs_compact_parcel *parcel);
void pcs_compact_post_block(struct pcs_compact_actor *from);
void pcs_compact_ask(struct pcs_compact_actor *a);
void pcs_compact_release_block(struct pcs_compact_actor *a);
void pcs_compact_arrive(struct pcs_traffic *traffic, struct pcs_flow *flow);

/* stages.c. As in engine.h, but the first two go on at the rank's `after_call`. */
pcoll_stage pcs_compact_call, pcs_compact_wait, pcs_compact_finish, pcs_compact_poll;

/* step_loop.c */
pcoll_stage pcs_compact_step;

#endif
