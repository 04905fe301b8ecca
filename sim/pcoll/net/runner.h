/*
 * What the stages (stages.h) ask of a rank. The engine implements these accessors, and so do the
 * compact ranks of the built-in machine, which first define PCOLL_ACCESSOR as `static inline`.
 *
 * An accessor that returns seconds begins work which takes so long. A negative number means that
 * there is no such work now. One that returns a status as `bool` has recorded its failure.
 */
#ifndef PCOLL_NET_RUNNER_H
#define PCOLL_NET_RUNNER_H

#include "sim/pcoll/net/resumable.h"

#ifndef PCOLL_ACCESSOR
#define PCOLL_ACCESSOR
#endif

constexpr double PCOLL_NO_WORK = -1;

struct pcoll_work {
    enum pcoll_work_kind {
        PCOLL_WORK_NONE,
        PCOLL_WORK_WAITS, /**< There is none until a message is over. */
        /* Of the data part: */
        PCOLL_WORK_TAKE,
        PCOLL_WORK_SEND,
        PCOLL_WORK_ADD,
        PCOLL_WORK_PUBLISH,
        /* Of a poll, in the order of their precedence: */
        PCOLL_WORK_SIGNAL,
        PCOLL_WORK_DEPARTURE,
        PCOLL_WORK_BLOCK,
    } kind;
    double seconds;
};

/** @return false if the time passes only after the stage has returned */
PCOLL_ACCESSOR bool pcoll_runner_spend(struct pcoll_runner *r, double seconds);
PCOLL_ACCESSOR double pcoll_runner_notice_s(struct pcoll_runner *r, bool is_block);

/* Signals: fetch a token, a report or the helper's wake-up, and post it after its overhead. */
PCOLL_ACCESSOR double pcoll_runner_fetch_signal(struct pcoll_runner *r);
PCOLL_ACCESSOR double pcoll_runner_fetch_wake(struct pcoll_runner *r);
PCOLL_ACCESSOR void pcoll_runner_post_signal(struct pcoll_runner *r);

/* A call: whether a round can start, and whether the call needs it. Its end is a stage. */
PCOLL_ACCESSOR bool pcoll_runner_may_take(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_needs_round(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_end_call(struct pcoll_runner *r);

/* The data part. A block cannot be claimed at the instant of the rank's previous one. */
PCOLL_ACCESSOR struct pcoll_work pcoll_runner_fetch_action(struct pcoll_runner *r);
PCOLL_ACCESSOR double pcoll_runner_claim_block(struct pcoll_runner *r);
PCOLL_ACCESSOR void pcoll_runner_post_block(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_await_departure(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_wants_block(struct pcoll_runner *r);
PCOLL_ACCESSOR double pcoll_runner_await_block(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_take_in_block(struct pcoll_runner *r);
PCOLL_ACCESSOR void pcoll_runner_release_block(struct pcoll_runner *r);

/* The helper. While it is undisturbed, only the messages of its step can give it work. */
PCOLL_ACCESSOR bool pcoll_runner_is_undisturbed(struct pcoll_runner *r);
PCOLL_ACCESSOR void pcoll_runner_visit_again(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_visit_next(struct pcoll_runner *r);
PCOLL_ACCESSOR void pcoll_runner_watch_step(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_begin_poll(struct pcoll_runner *r); /**< false: its work is done */
PCOLL_ACCESSOR void pcoll_runner_join_poll(struct pcoll_runner *r);  /**< with the step's block */
PCOLL_ACCESSOR struct pcoll_work pcoll_runner_poll(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_note(struct pcoll_runner *r);
PCOLL_ACCESSOR bool pcoll_runner_end_poll(struct pcoll_runner *r);

#endif
