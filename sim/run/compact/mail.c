/*
 * The messages of compact ranks, by the rules of sim/pcoll/net/mail.h. Signals are always buffered.
 */
#include "sim/machine/built_in/turns.h"
#include "sim/run/compact/ranks.h"

[[gnu::always_inline]] inline void pcs_compact_wake(struct pcs_compact_rank *rank, bool is_helper,
                                                    enum pcs_reason reason)
{
    struct pcs_compact_actor *a = &rank->main;
    if (rank->reasons[is_helper] != reason)
        return;
    rank->reasons[is_helper] = PCS_WAITS_NOT;
    if (a->runner.is_helper != is_helper)
        a = &pcs_compact_rest(&a->runner)->application;
    pcs_kernel_line_up(&a->all->machine.traffic.kernel, &a->wake, is_helper);
}

struct pcs_compact_parcel *pcs_compact_create(struct pcs_compact_actor *from, int to, int port)
{
    struct pcs_compact *all = from->all;
    struct pcs_compact_parcel *parcel = all->spare;
    if (parcel)
        all->spare = parcel->next;
    else
        parcel = pcs_compact_allocate(all, offsetof(struct pcs_compact_parcel, flow) +
                                               all->machine.traffic.flow_bytes);
    parcel->next = nullptr;
    parcel->from = pcs_compact_number(from);
    parcel->to = to;
    parcel->port = (uint8_t)port;
    return parcel;
}

void pcs_compact_release(struct pcs_compact *all, struct pcs_compact_parcel *parcel)
{
    parcel->next = all->spare;
    all->spare = parcel;
}

static void leave(struct pcs_compact *all, struct pcs_compact_parcel *parcel)
{
    parcel->state = PCS_IS_UNDER_WAY;
    pcs_traffic_start(&all->machine.traffic, &parcel->flow);
}

/* ---- signals --------------------------------------------------------------------------------- */

void pcs_compact_post_signal(struct pcs_compact *all, struct pcs_compact_parcel *parcel)
{
    struct pcs_course *course = all->machine.traffic.course;
    pcs_mail_plan(&all->machine, course, parcel->from, parcel->to);
    const struct pcs_flow_terms terms = pcs_mail_terms(
        &all->machine, course, PCOLL_PORT_COLLECTIVES, pcs_compact_signal_bytes(parcel));
    pcs_traffic_prepare(&parcel->flow, &terms, course->wires);
    leave(all, parcel);
}

/* One poll takes all signals of a port, so their order does not matter. */
static void deliver_signal(struct pcs_compact *all, struct pcs_compact_parcel *parcel)
{
    parcel->next = all->rests[parcel->to].signals[parcel->port];
    all->rests[parcel->to].signals[parcel->port] = parcel;
    all->ranks[parcel->to].has_signals = true;
    pcs_compact_wake(&all->ranks[parcel->to], true, PCS_WAITS_FOR_MAIL);
}

/* ---- blocks ---------------------------------------------------------------------------------- */

/* A block that is asked for early has room as soon as its sender's previous one is released. */
void pcs_compact_post_block(struct pcs_compact_actor *from)
{
    struct pcs_compact *all = from->all;
    struct pcs_compact_rank *rank = from->rank, *to = &all->ranks[rank->steps->to];
    const struct pcs_shape *shape = rank->shape;
    struct pcs_compact_parcel *parcel = pcs_compact_create(from, rank->steps->to, PCS_BLOCKS);
    struct pcs_compact_parcel **place = &to->blocks;
    bool is_asked = shape->is_asked_early;
    parcel->counts[0] = rank->fresh;
    parcel->counts[1] = rank->stale;
    parcel->state = PCS_WAITS_TO_BE_ASKED_FOR;
    parcel->awaits_departure = shape->awaits_departure;
    parcel->is_asked_early = shape->is_asked_early;
    pcs_traffic_prepare(&parcel->flow, &shape->flow, rank->steps->wires);
    rank->departure = shape->awaits_departure ? PCS_IS_LEAVING : PCS_HAS_LEFT;
    for (; *place; place = &(*place)->next)
        is_asked &= (*place)->from != parcel->from;
    *place = parcel;
    if (to->asked == parcel->from + 1) {
        to->asked = 0;
        to->block = parcel;
    }
    if (shape->is_buffered || is_asked || to->block == parcel)
        leave(all, parcel);
    if (++all->blocks_n % PCS_PROGRESS_BLOCKS == 0)
        pcs_progress_add_blocks(all->simulation->recorder->progress, PCS_PROGRESS_BLOCKS);
}

static struct pcs_compact_parcel *find_block(struct pcs_compact_parcel *list, int from)
{
    while (list && list->from != from)
        list = list->next;
    return list;
}

void pcs_compact_ask(struct pcs_compact_actor *a)
{
    struct pcs_compact_rank *rank = a->rank;
    rank->block = find_block(rank->blocks, rank->steps->from);
    if (!rank->block)
        rank->asked = rank->steps->from + 1;
    else if (rank->block->state == PCS_WAITS_TO_BE_ASKED_FOR)
        leave(a->all, rank->block);
}

void pcs_compact_release_block(struct pcs_compact_actor *a)
{
    struct pcs_compact_parcel *block = a->rank->block, **place = &a->rank->blocks;
    struct pcs_compact_parcel *next = find_block(block->next, block->from);
    while (*place != block)
        place = &(*place)->next;
    *place = block->next;
    a->rank->block = nullptr;
    pcs_compact_release(a->all, block);
    if (next && next->is_asked_early && next->state == PCS_WAITS_TO_BE_ASKED_FOR)
        leave(a->all, next);
}

/* An application waits for its block only after its own has left. */
void pcs_compact_arrive(struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    struct pcs_compact *all = (struct pcs_compact *)traffic;
    struct pcs_compact_parcel *parcel = pcs_compact_parcel(flow);
    if (parcel->port != PCS_BLOCKS) {
        deliver_signal(all, parcel);
        return;
    }
    struct pcs_compact_rank *from = &all->ranks[parcel->from], *to = &all->ranks[parcel->to];
    parcel->state = PCS_HAS_ARRIVED;
    if (parcel->awaits_departure) {
        from->departure = PCS_HAS_LEFT_UNSEEN;
        pcs_compact_wake(from, from->driver == PCS_BY_HELPER, PCS_WAITS_FOR_MAIL);
    }
    if (to->block == parcel && (to->driver == PCS_BY_HELPER || to->departure == PCS_HAS_LEFT))
        pcs_compact_wake(to, to->driver == PCS_BY_HELPER, PCS_WAITS_FOR_MAIL);
}
