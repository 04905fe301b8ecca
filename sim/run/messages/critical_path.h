/*
 * The critical path of each round: the rows of breakdown.csv.
 *
 * A chain is the sequence of calls, host work and messages that has led to an actor's present
 * state. It begins with a call or the end of a timer. A message carries the chain of the actor that
 * let it go, and an actor that a message wakes continues that message's chain. The chain of a
 * round's last block is its critical path, so no message needs to be kept. Only the losses on links
 * are kept until their round is over, each with a reference to the previous loss of its chain.
 */
#ifndef PCS_RUN_MESSAGES_CRITICAL_PATH_H
#define PCS_RUN_MESSAGES_CRITICAL_PATH_H

#include "sim/run/messages/link_loads.h"
#include "sim/run/results/recorder.h"
#include "sim/scenario/scenario.h"

#define PCS_NO_ROUND (-1)

/** The time since begin_s that is neither transfer, contention nor noise was spent on hosts. */
struct pcs_chain {
    int64_t round; /**< of its messages; PCS_NO_ROUND before the first */
    double begin_s, transfer_s, contention_s, noise_s;
    size_t last_loss; /**< its number among the round's losses, from 1; 0 if there is none */
};

struct pcs_critical_paths;

/** @param scaled  the scenario as the ranks run it. All arguments are borrowed.
 *  @param loads   are charged with the losses on each critical path
 *  @return NULL when there is no memory */
struct pcs_critical_paths *pcs_critical_paths_create(const struct pcs_scenario *scaled,
                                                     const struct pcs_recorder *recorder,
                                                     struct pcs_link_loads *loads);
void pcs_critical_paths_destroy(struct pcs_critical_paths *paths);

/** A rank calls a round, or one of its buckets. @return whether there was memory */
bool pcs_critical_paths_call(struct pcs_critical_paths *paths, int rank, uint32_t round,
                             double now_s);

/** Let a round begin at @p first_call_s, unless it has begun earlier. @return as above */
bool pcs_critical_paths_begin(struct pcs_critical_paths *paths, int rank, uint32_t round,
                              double first_call_s);

/** An actor stops waiting. @param cause  the chain of the message that woke it, or NULL */
void pcs_critical_paths_resume(struct pcs_critical_paths *paths, int actor,
                               const struct pcs_chain *cause, double now_s);

/** @return the chain for a message that @p actor lets go now
 *  @param round  of the message, or PCS_NO_ROUND */
struct pcs_chain pcs_critical_paths_send(struct pcs_critical_paths *paths, int actor, int64_t round,
                                         double now_s);

/** Add what the chain's latest message has lost on a link. @return whether there was memory */
bool pcs_critical_paths_lose(struct pcs_critical_paths *paths, struct pcs_chain *chain,
                             const struct pcs_link_loss *loss);

/** A block has arrived at @p rank. Its chain includes its own time on the network. */
void pcs_critical_paths_deliver(struct pcs_critical_paths *paths, const struct pcs_chain *chain,
                                int rank);

/** All ranks have completed a bucket. After the last bucket the recorder gets the round's row. */
void pcs_critical_paths_finish(struct pcs_critical_paths *paths, const struct pcs_round_row *row);

#endif
