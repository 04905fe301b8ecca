/*
 * The accessors through which compact ranks run the stages of sim/pcoll/net/stages.h. The core
 * decides about calls, tokens, reports, takes and results. Only the steps between are planned.
 */
#include "sim/pcoll/net/costs.h"
#include "sim/run/compact/ranks.h"

#define PCOLL_ACCESSOR static inline
#include "sim/pcoll/net/stages.h"

static inline struct pcs_compact_rank *rank_of(struct pcoll_runner *r)
{
    return pcs_compact_actor(r)->rank;
}

static inline struct pcs_compact *all_of(struct pcoll_runner *r)
{
    return pcs_compact_actor(r)->all;
}

/* @return whether @p is_over; otherwise the runner waits for its mail */
static inline bool await(struct pcoll_runner *r, bool is_over)
{
    rank_of(r)->reasons[r->is_helper] = is_over ? PCS_WAITS_NOT : PCS_WAITS_FOR_MAIL;
    return is_over;
}

static void observe_initiated(const struct pcs_compact *all, struct pcs_compact_rest *rest)
{
    if (!rest->has_initiated && rest->core.start.initiated)
        all->spec.observer.initiated(rest->record.of_bucket, rest->core.round);
    rest->has_initiated = rest->core.start.initiated;
}

bool pcoll_runner_spend(struct pcoll_runner *r, double seconds)
{
    return pcs_compact_spend(r, seconds);
}

double pcoll_runner_notice_s(struct pcoll_runner *r, bool is_block)
{
    return is_block ? pcoll_block_notice_s(&all_of(r)->costs) : all_of(r)->costs.notice_s;
}

/* ---- signals --------------------------------------------------------------------------------- */

double pcoll_runner_fetch_signal(struct pcoll_runner *r)
{
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    struct pcoll_action action;
    if (!pcoll_core_next_signal(&rest->core, &action))
        return PCOLL_NO_WORK;
    all_of(r)->spec.observer.sent(rest->record.of_bucket, action.round, sizeof action.signal, 1);
    rest->outgoing[r->is_helper] =
        pcs_compact_create(pcs_compact_actor(r), action.peer,
                           action.kind == PCOLL_SEND_TOKEN ? PCS_TOKENS : PCS_REPORTS);
    rest->outgoing[r->is_helper]->signal = action.signal;
    return pcs_mail_send_s(&all_of(r)->machine, sizeof action.signal);
}

double pcoll_runner_fetch_wake(struct pcoll_runner *r)
{
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    if (rest->is_woken || !rank_of(r)->main.runner.is_helper)
        return PCOLL_NO_WORK;
    rest->is_woken = true;
    rest->outgoing[0] = pcs_compact_create(pcs_compact_actor(r), rest->schedule.rank, PCS_WAKES);
    return pcs_mail_send_s(&all_of(r)->machine, PCOLL_WAKE_BYTES);
}

void pcoll_runner_post_signal(struct pcoll_runner *r)
{
    pcs_compact_post_signal(all_of(r), pcs_compact_rest(r)->outgoing[r->is_helper]);
}

/* ---- calls ----------------------------------------------------------------------------------- */

bool pcoll_runner_may_take(struct pcoll_runner *r)
{
    return rank_of(r)->driver == PCS_BY_NOBODY && pcoll_core_may_take(&pcs_compact_rest(r)->core);
}

bool pcoll_runner_needs_round(struct pcoll_runner *r)
{
    return pcs_compact_rest(r)->core.round < pcs_compact_rest(r)->core.calls;
}

bool pcoll_runner_end_call(struct pcoll_runner *r)
{
    PCOLL_THEN(pcs_compact_rest(r)->after_call);
}

/* Not inlined, because no local variable may outlive a tail call. */
[[gnu::noinline]] static void submit(struct pcoll_runner *r)
{
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    struct pcoll_call call;
    pcs_compact_check(all_of(r), pcoll_core_call(&rest->core, rest->step, &call));
    if (call.lost)
        all_of(r)->spec.observer.lost(rest->record.of_bucket, call.lost_step);
    observe_initiated(all_of(r), rest);
}

static bool make_call(struct pcoll_runner *r)
{
    submit(r);
    PCOLL_THEN(send_signals);
}

bool pcs_compact_call(struct pcoll_runner *r)
{
    PCOLL_AFTER(pcoll_call_s(&all_of(r)->costs, all_of(r)->bytes), make_call);
}

bool pcs_compact_wait(struct pcoll_runner *r)
{
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    if (pcoll_runner_needs_round(r)) {
        rank_of(r)->reasons[0] = PCS_WAITS_FOR_NOTICE;
        PCOLL_RESUME_AT(pcs_compact_wait);
    }
    rest->collective.returned = pcoll_core_collect(&rest->core);
    PCOLL_AFTER(pcoll_collect_s(&all_of(r)->costs, all_of(r)->bytes), rest->after_call);
}

static bool end(struct pcoll_runner *r)
{
    rank_of(r)->reasons[0] = PCS_WAITS_FOR_ALL;
    return false;
}

bool pcs_compact_finish(struct pcoll_runner *r)
{
    pcs_compact_rest(r)->is_stopping = true;
    pcs_compact_rest(r)->after_call = end;
    PCOLL_THEN(wake_helper);
}

/* ---- the data part --------------------------------------------------------------------------- */

static inline void go_to(struct pcoll_runner *r, const struct pcs_steps *steps)
{
    rank_of(r)->steps = steps;
    rank_of(r)->shape = &all_of(r)->shapes[steps->shape];
    rank_of(r)->steps_left = steps->n;
}

[[gnu::noinline]] static struct pcoll_work take(struct pcoll_runner *r)
{
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    struct pcs_compact_rank *rank = rank_of(r);
    struct pcs_compact *all = all_of(r);
    struct pcoll_action action;
    if (rank->driver != PCS_BY_NOBODY || !pcoll_core_next_data(&rest->core, &action))
        return (struct pcoll_work){};
    all->spec.observer.taken(rest->record.of_bucket, action.round, action.taken_first,
                             action.taken_end);
    rank->driver = r->is_helper ? PCS_BY_HELPER : PCS_BY_APPLICATION;
    rank->fresh = rest->core.fresh;
    rank->stale = rest->core.stale;
    go_to(r, rest->first_steps);
    return (struct pcoll_work){PCOLL_WORK_TAKE, pcoll_take_s(&all->costs, all->bytes)};
}

[[gnu::noinline]] static struct pcoll_work publish(struct pcoll_runner *r)
{
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    struct pcs_compact_rank *rank = rank_of(r);
    const struct pcoll_observer *observer = &all_of(r)->spec.observer;
    const uint32_t round = rest->core.round;
    pcoll_core_publish(&rest->core, rank->fresh, rank->stale);
    observer->sent(rest->record.of_bucket, round, rest->bytes, rest->blocks_n);
    observer->completed(rest->record.of_bucket, round, rest->core.last_fresh,
                        rest->core.last_stale);
    rest->has_initiated = false;
    rank->driver = PCS_BY_NOBODY;
    pcs_compact_wake(rank, false, PCS_WAITS_FOR_NOTICE);
    return (struct pcoll_work){.kind = PCOLL_WORK_PUBLISH};
}

struct pcoll_work pcoll_runner_fetch_action(struct pcoll_runner *r)
{
    struct pcs_compact_rank *rank = rank_of(r);
    if (rank->driver != r->is_helper)
        return take(r);
    if (rank->wants_block || rank->departure != PCS_HAS_LEFT)
        return (struct pcoll_work){.kind = PCOLL_WORK_WAITS};
    if (rank->block)
        return (struct pcoll_work){PCOLL_WORK_ADD, rank->shape->add_s};
    if (rank->steps_left == 0 && rank->shape->is_last)
        return publish(r);
    if (rank->steps_left == 0)
        go_to(r, pcs_next_steps_of(rank));
    rank->steps_left--;
    rank->wants_block = rank->shape->receives;
    if (rank->shape->sends)
        return (struct pcoll_work){.kind = PCOLL_WORK_SEND};
    pcs_compact_ask(pcs_compact_actor(r));
    return (struct pcoll_work){.kind = PCOLL_WORK_WAITS};
}

double pcoll_runner_claim_block(struct pcoll_runner *r)
{
    const double now_s = all_of(r)->machine.traffic.kernel.now;
    const bool is_free = now_s > rank_of(r)->latest_block_s;
    rank_of(r)->latest_block_s = now_s;
    return is_free ? rank_of(r)->shape->send_s : PCOLL_NO_WORK;
}

void pcoll_runner_post_block(struct pcoll_runner *r)
{
    pcs_compact_post_block(pcs_compact_actor(r));
    if (rank_of(r)->wants_block)
        pcs_compact_ask(pcs_compact_actor(r));
}

bool pcoll_runner_await_departure(struct pcoll_runner *r)
{
    if (!await(r, rank_of(r)->departure != PCS_IS_LEAVING))
        return false;
    rank_of(r)->departure = PCS_HAS_LEFT;
    return true;
}

bool pcoll_runner_wants_block(struct pcoll_runner *r)
{
    return rank_of(r)->wants_block;
}

double pcoll_runner_await_block(struct pcoll_runner *r)
{
    const struct pcs_compact_rank *rank = rank_of(r);
    return await(r, rank->block && rank->block->state == PCS_HAS_ARRIVED) ? rank->shape->receive_s
                                                                          : PCOLL_NO_WORK;
}

bool pcoll_runner_take_in_block(struct pcoll_runner *r)
{
    struct pcs_compact_rank *rank = rank_of(r);
    rank->wants_block = false;
    if (rank->shape->counts_ranks) {
        rank->fresh = pcoll_count_ranks(rank->shape->op, rank->fresh, rank->block->counts[0]);
        rank->stale = pcoll_count_ranks(rank->shape->op, rank->stale, rank->block->counts[1]);
    }
    return true;
}

void pcoll_runner_release_block(struct pcoll_runner *r)
{
    pcs_compact_release_block(pcs_compact_actor(r));
}

/* ---- the helper ------------------------------------------------------------------------------ */

/* A helper waits in its first poll from the start. */
bool pcs_compact_poll(struct pcoll_runner *r)
{
    PCOLL_THEN(poll_next);
}

/* A call gives the helper no work while it carries out the only round. */
bool pcoll_runner_is_undisturbed(struct pcoll_runner *r)
{
    return !r->is_helper || !rank_of(r)->has_signals;
}

void pcoll_runner_visit_again(struct pcoll_runner *r)
{
    pcs_compact_rest(r)->has_acted = true;
}

bool pcoll_runner_visit_next(struct pcoll_runner *r)
{
    const bool visits = pcs_compact_rest(r)->has_acted;
    pcs_compact_rest(r)->has_acted = false;
    return visits;
}

/* Its poll always looks at the messages of its step. */
void pcoll_runner_watch_step(struct pcoll_runner *)
{
}

void pcoll_runner_join_poll(struct pcoll_runner *)
{
}

bool pcoll_runner_begin_poll(struct pcoll_runner *r)
{
    const struct pcs_compact_rest *rest = pcs_compact_rest(r);
    return !rest->is_stopping || !pcoll_core_finished(&rest->core);
}

/* A signal becomes news at once, because only the end of the poll reads that. */
static double take_signal(struct pcoll_runner *r)
{
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    struct pcs_compact_parcel **list = rest->signals, **last = &rest->news;
    while (!*list)
        list++;
    while (*last)
        last = &(*last)->next;
    *last = *list;
    *list = (*last)->next;
    (*last)->next = nullptr;
    rank_of(r)->has_signals =
        rest->signals[PCS_WAKES] || rest->signals[PCS_TOKENS] || rest->signals[PCS_REPORTS];
    return pcs_mail_receive_s(&all_of(r)->machine, pcs_compact_signal_bytes(*last));
}

struct pcoll_work pcoll_runner_poll(struct pcoll_runner *r)
{
    const struct pcs_compact_rank *rank = rank_of(r);
    const bool drives = rank->driver == PCS_BY_HELPER;
    if (rank->has_signals)
        return (struct pcoll_work){PCOLL_WORK_SIGNAL, take_signal(r)};
    if (drives && rank->departure == PCS_HAS_LEFT_UNSEEN)
        return (struct pcoll_work){.kind = PCOLL_WORK_DEPARTURE};
    if (drives && rank->wants_block && pcoll_runner_await_block(r) >= 0)
        return (struct pcoll_work){PCOLL_WORK_BLOCK, rank->shape->receive_s};
    return (struct pcoll_work){.kind = await(r, r->has_noted) ? PCOLL_WORK_NONE : PCOLL_WORK_WAITS};
}

bool pcoll_runner_note(struct pcoll_runner *r)
{
    if (r->polled == PCOLL_WORK_DEPARTURE)
        rank_of(r)->departure = PCS_HAS_LEFT;
    return r->polled != PCOLL_WORK_BLOCK || pcoll_runner_take_in_block(r);
}

bool pcoll_runner_end_poll(struct pcoll_runner *r)
{
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    struct pcs_compact *all = all_of(r);
    for (struct pcs_compact_parcel *p; (p = rest->news); pcs_compact_release(all, p)) {
        const struct pcoll_signal signal = p->signal;
        rest->news = p->next;
        if (p->port == PCS_WAKES)
            rest->is_woken = false;
        else if (p->port == PCS_TOKENS)
            pcs_compact_check(all, pcoll_core_token(&rest->core, signal.round, (int)signal.value));
        else
            pcs_compact_check(all, pcoll_core_report(&rest->core, signal.round, signal.value));
        observe_initiated(all, rest);
    }
    rest->has_acted = true;
    return true;
}
