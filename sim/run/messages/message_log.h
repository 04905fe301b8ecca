/*
 * output.messages: observes a simulation on the built-in machine, and gives its recorder the rows
 * of messages.csv, links.csv and breakdown.csv. Each message is passed on when it arrives.
 */
#ifndef PCS_RUN_MESSAGES_MESSAGE_LOG_H
#define PCS_RUN_MESSAGES_MESSAGE_LOG_H

#include "platforms/network.h"
#include "sim/machine/observer.h"
#include "sim/run/rank/simulation.h"

struct pcs_message_log;

/**
 * Attach a log to a simulation that has not begun. All arguments are borrowed.
 *
 * @param places  of the ranks in @p network
 * @return NULL when there is no memory
 */
struct pcs_message_log *pcs_message_log_create(struct pcs_simulation *simulation,
                                               const struct pcs_network *network,
                                               const int *places);
/** NULL is allowed. */
void pcs_message_log_destroy(struct pcs_message_log *log);

/** @return the observer for the machine; the log owns it */
const struct pcs_observer *pcs_message_log_observer(const struct pcs_message_log *log);

/** After the run: report the links. @return false if memory ran out during the run */
bool pcs_message_log_finish(struct pcs_message_log *log);

#endif
