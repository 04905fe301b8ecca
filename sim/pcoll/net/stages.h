/*
 * The order in which a rank sends, waits, notices and adds, on every machine.
 *
 * A stage ends wherever time passes, and then leads to the next one by a tail call (resumable.h).
 * Each layout of ranks compiles this file once, with its own accessors (runner.h).
 */
#ifndef PCOLL_NET_STAGES_H
#define PCOLL_NET_STAGES_H

#include "sim/pcoll/net/runner.h"

static inline pcoll_stage send_signals, act_on_data, await_step, visit, begin_poll, poll_next, note;

/* ---- signals, and what follows a call -------------------------------------------------------- */

static bool post_wake(struct pcoll_runner *r)
{
    pcoll_runner_post_signal(r);
    PCOLL_THEN(pcoll_runner_end_call);
}

static bool wake_helper(struct pcoll_runner *r)
{
    const double seconds = pcoll_runner_fetch_wake(r);
    if (seconds < 0)
        PCOLL_THEN(pcoll_runner_end_call);
    PCOLL_AFTER(seconds, post_wake);
}

/* A blocking call carries out the round that it needs, unless the helper is quicker. Any other
   round that can start now is left to the helper. */
static bool start_round(struct pcoll_runner *r)
{
    if (!pcoll_runner_may_take(r))
        PCOLL_THEN(pcoll_runner_end_call);
    if (r->may_drive && pcoll_runner_needs_round(r)) {
        r->may_drive = false;
        PCOLL_THEN(act_on_data);
    }
    PCOLL_THEN(wake_helper);
}

static bool post_signal(struct pcoll_runner *r)
{
    pcoll_runner_post_signal(r);
    PCOLL_THEN(send_signals);
}

static inline bool send_signals(struct pcoll_runner *r)
{
    const double seconds = pcoll_runner_fetch_signal(r);
    if (seconds >= 0)
        PCOLL_AFTER(seconds, post_signal);
    if (r->is_helper)
        PCOLL_THEN(act_on_data);
    PCOLL_THEN(start_round);
}

/* ---- the data part --------------------------------------------------------------------------- */

/* The helper's collectives take turns, action by action, and signals go first. */
static bool let_others_act(struct pcoll_runner *r)
{
    pcoll_runner_visit_again(r);
    PCOLL_THEN(visit);
}

static inline bool end_action(struct pcoll_runner *r)
{
    if (!pcoll_runner_is_undisturbed(r))
        PCOLL_THEN(let_others_act);
    PCOLL_THEN(act_on_data);
}

static inline bool release_block(struct pcoll_runner *r)
{
    pcoll_runner_release_block(r);
    PCOLL_THEN(end_action);
}

/* News that came while the helper noticed the block belongs to the same poll. */
static inline bool take_in_block(struct pcoll_runner *r)
{
    if (!pcoll_runner_is_undisturbed(r)) {
        pcoll_runner_join_poll(r);
        r->polled = PCOLL_WORK_BLOCK;
        r->has_noticed = pcoll_runner_notice_s(r, true) > 0;
        PCOLL_THEN(note);
    }
    if (!pcoll_runner_take_in_block(r))
        return false;
    PCOLL_THEN(act_on_data);
}

static inline bool notice_block(struct pcoll_runner *r)
{
    PCOLL_AFTER(pcoll_runner_notice_s(r, true), take_in_block);
}

/* The application waits for the two messages of a step one after the other, because on some
   machines only the helper can wait for both. The helper takes whichever is over. */
static inline bool await_step(struct pcoll_runner *r)
{
    if (!pcoll_runner_is_undisturbed(r)) {
        pcoll_runner_watch_step(r);
        PCOLL_THEN(begin_poll);
    }
    const bool has_left = pcoll_runner_await_departure(r);
    const bool wants_block = pcoll_runner_wants_block(r);
    if (has_left && !wants_block)
        PCOLL_THEN(act_on_data);
    const double seconds =
        wants_block && (has_left || r->is_helper) ? pcoll_runner_await_block(r) : PCOLL_NO_WORK;
    if (seconds < 0)
        PCOLL_RESUME_AT(await_step);
    PCOLL_AFTER(seconds, notice_block);
}

static inline bool post_block(struct pcoll_runner *r)
{
    pcoll_runner_post_block(r);
    if (!pcoll_runner_is_undisturbed(r))
        PCOLL_THEN(let_others_act);
    PCOLL_THEN(await_step);
}

/* A rank never sends two blocks at one instant. SimGrid depends on it: see the known differences
   in sim/machine/README.md. */
static inline bool send_block(struct pcoll_runner *r)
{
    constexpr double BETWEEN_BLOCKS_S = 2e-9;
    const double seconds = pcoll_runner_claim_block(r);
    if (seconds < 0)
        PCOLL_AFTER(BETWEEN_BLOCKS_S, send_block);
    PCOLL_AFTER(seconds, post_block);
}

static inline bool act_on_data(struct pcoll_runner *r)
{
    const struct pcoll_work work = pcoll_runner_fetch_action(r);
    switch (work.kind) {
    case PCOLL_WORK_TAKE:
        PCOLL_AFTER(work.seconds, end_action);
    case PCOLL_WORK_SEND:
        PCOLL_THEN(send_block);
    case PCOLL_WORK_ADD:
        PCOLL_AFTER(work.seconds, release_block);
    case PCOLL_WORK_WAITS:
        if (pcoll_runner_is_undisturbed(r))
            PCOLL_THEN(await_step);
        pcoll_runner_watch_step(r);
        PCOLL_THEN(visit);
    default:
        if (!r->is_helper)
            PCOLL_THEN(send_signals);
        if (work.kind == PCOLL_WORK_PUBLISH)
            PCOLL_THEN(let_others_act);
        PCOLL_THEN(visit);
    }
}

/* ---- the helper's poll ----------------------------------------------------------------------- */

static inline bool visit(struct pcoll_runner *r)
{
    if (pcoll_runner_visit_next(r))
        PCOLL_THEN(send_signals);
    PCOLL_THEN(begin_poll);
}

static inline bool note(struct pcoll_runner *r)
{
    r->has_noted = true;
    if (!pcoll_runner_note(r))
        return false;
    PCOLL_THEN(poll_next);
}

/* Noticing takes time once for all that has come by the end of a poll. A departure is no news. */
static bool notice(struct pcoll_runner *r)
{
    const double seconds = r->has_noticed || r->polled == PCOLL_WORK_DEPARTURE
                               ? 0
                               : pcoll_runner_notice_s(r, r->polled == PCOLL_WORK_BLOCK);
    r->has_noticed |= seconds > 0;
    PCOLL_AFTER(seconds, note);
}

/* A poll waits until something has happened. Signals take effect at its end, so the order in which
   they came does not matter, not even to a call that the application makes meanwhile. */
static inline bool poll_next(struct pcoll_runner *r)
{
    const struct pcoll_work work = pcoll_runner_poll(r);
    r->polled = (uint8_t)work.kind;
    if (work.kind == PCOLL_WORK_WAITS)
        PCOLL_RESUME_AT(poll_next);
    if (work.kind != PCOLL_WORK_NONE)
        PCOLL_AFTER(work.seconds, notice);
    if (!pcoll_runner_end_poll(r))
        return false;
    PCOLL_THEN(visit);
}

static inline bool begin_poll(struct pcoll_runner *r)
{
    r->has_noticed = r->has_noted = false;
    if (!pcoll_runner_begin_poll(r))
        return false;
    PCOLL_THEN(poll_next);
}

#endif
