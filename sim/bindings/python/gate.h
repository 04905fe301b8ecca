/*
 * The protocol core as pcoll_torch uses it. The gate decides when a round starts; Python carries
 * the signals and computes the sum between pcoll_gate_take() and pcoll_gate_publish().
 *
 * No function blocks, and the caller serializes all calls. After each call the caller drains
 * pcoll_gate_next_signal(). pcoll_torch/gate.py mirrors the types and must change with them.
 */
#ifndef PCOLL_TORCH_GATE_H
#define PCOLL_TORCH_GATE_H

#include "sim/kinds/rules/spelling.h"

enum pcoll_gate_signal_kind {
    PCOLL_GATE_TIMER, /**< to be passed back to this gate after the grace time */
    PCOLL_GATE_TOKEN,
    PCOLL_GATE_REPORT,
    PCOLL_GATE_PAUSE_REQUEST,
    PCOLL_GATE_PAUSE_NOTICE,
};

struct pcoll_gate_signal {
    int peer; /**< the receiver, which can be this rank */
    int kind;
    struct pcoll_signal body;
};

struct pcoll_gate;

#pragma GCC visibility push(default)

/** @param rounds_before  the steps before the gate's round 0, which count for sync_period
 *  @return a gate that the caller owns, or NULL with the cause in @p message */
struct pcoll_gate *pcoll_gate_create(const char *rule, int rank, int ranks, uint32_t rounds_before,
                                     char message[PCS_RULE_MESSAGE_SIZE]);
/** NULL is allowed. */
void pcoll_gate_destroy(struct pcoll_gate *gate);

/** @return pcs_rule_max_lag(), which is finite for every rule that can be spelled */
uint32_t pcoll_gate_max_lag(const struct pcoll_gate *gate);
/** @return the distance between the rounds that wait for all ranks, or 0 if there are none */
uint32_t pcoll_gate_sync_period(const struct pcoll_gate *gate);
double pcoll_gate_grace_s(const struct pcoll_gate *gate);
/** @return whether the rule's kind is sync */
bool pcoll_gate_is_sync(const struct pcoll_gate *gate);
/** @return whether a rank arrives with its last bucket instead of its first */
bool pcoll_gate_holds_buckets(const struct pcoll_gate *gate);
/** @return whether the rule makes @p round wait for all ranks */
bool pcoll_gate_waits_for_all(const struct pcoll_gate *gate, uint32_t round);

/** The gradient of @p step arrives. @return an enum pcoll_deposit, or -1 if it is out of order */
int pcoll_gate_call(struct pcoll_gate *gate, uint32_t step);
/** This rank makes no call until all ranks have paused and a closing round has run. */
void pcoll_gate_pause(struct pcoll_gate *gate);
/** @return false if the signal violates the protocol */
bool pcoll_gate_receive(struct pcoll_gate *gate, int kind, uint32_t round, uint32_t value);
/** @return whether a signal is due; it is then in @p signal */
bool pcoll_gate_next_signal(struct pcoll_gate *gate, struct pcoll_gate_signal *signal);

/** Start the next round if the rule allows it. @return whether it has started */
bool pcoll_gate_take(struct pcoll_gate *gate);
/** @return whether the current round ends a pause */
bool pcoll_gate_is_closing(const struct pcoll_gate *gate);
/** The sum of the current round is complete. */
void pcoll_gate_publish(struct pcoll_gate *gate);

#pragma GCC visibility pop

#endif
