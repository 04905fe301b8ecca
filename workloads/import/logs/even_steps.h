/*
 * All ranks leave a collective together, so the own time plus the time that a rank is blocked is
 * even across the ranks. These functions find the sums of metrics for which that holds.
 */
#ifndef PCS_WORKLOADS_IMPORT_LOGS_EVEN_STEPS_H
#define PCS_WORKLOADS_IMPORT_LOGS_EVEN_STEPS_H

#include "workloads/import/logs/kinds.h"

/** @return the sum of phases that the collective mirrors best, or nothing */
struct pcs_sum pcs_logs_confirm_phases(const struct pcs_logs *logs, const struct pcs_kinds *k);

/** @return the whole step less the collective, or nothing */
struct pcs_sum pcs_logs_subtract_collective(const struct pcs_logs *logs, const struct pcs_kinds *k);

/** Give a timer of unknown meaning the role of a collective if its values show that it is one. */
void pcs_logs_recognize_waiting(struct pcs_logs *logs);

#endif
