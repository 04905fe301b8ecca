/*
 * What all parameter servers agree on: which gradient belongs to which update. A gradient counts
 * when every server has its shard. The ledger is in shared memory and takes no simulated time.
 *
 * The method is K-async SGD of Dutta et al., "Slow and stale gradients can win the race" (AISTATS
 * 2018). A round is an update, and the step of a gradient is the version of its weights.
 */
#ifndef PCS_RUN_SERVERS_LEDGER_H
#define PCS_RUN_SERVERS_LEDGER_H

#include "sim/run/rank/training_board.h"
#include "sim/run/results/totals.h"

struct pcs_ledger;

/** All arguments are borrowed. @param board  NULL when nothing is trained
 *  @return NULL when there is no memory */
struct pcs_ledger *pcs_ledger_create(const struct pcs_scenario *scenario, struct pcs_totals *totals,
                                     struct pcs_training_board *board);
/** NULL is allowed. */
void pcs_ledger_destroy(struct pcs_ledger *ledger);

/** @return the number of updates so far, which is the newest version of the weights */
uint32_t pcs_ledger_updates(const struct pcs_ledger *ledger);

/** @return how many updates a rank that holds @p version lacks. Those of the instant @p now_s do
 * not count, because the machines order simultaneous events differently. */
uint32_t pcs_ledger_lag(const struct pcs_ledger *ledger, uint32_t version, double now_s);

/** @return whether a rank that holds @p version has nothing more to do */
bool pcs_ledger_is_final(const struct pcs_ledger *ledger, uint32_t version);

/**
 * A server has added its shard of the gradient of @p rank. Gradients are numbered in the order in
 * which they become complete. Ends the run when there is no memory.
 *
 * @return how many gradients may be answered from now on; 0 if that number has not grown
 */
uint64_t pcs_ledger_add_shard(struct pcs_ledger *ledger, int rank, struct pcoll_host *host);

struct pcs_server_answer {
    int rank;
    uint32_t round;    /**< the update whose weights it gets */
    bool is_left_over; /**< the gradient came after the last update */
};

/** @return the answer to gradient @p number, which some server has not yet answered */
struct pcs_server_answer pcs_ledger_answer(const struct pcs_ledger *ledger, uint64_t number);

/** @return whether the last complete gradient of @p rank came after the last update */
bool pcs_ledger_is_left_over(const struct pcs_ledger *ledger, int rank);

/** Record a call that has returned. @param row  has the rank, the step, the lag and the times
 *  @return the version that the rank now holds */
uint32_t pcs_ledger_return(struct pcs_ledger *ledger, struct pcs_step_row row);

#endif
