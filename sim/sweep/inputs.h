/*
 * Copying the data files and the policy of a sweep into its folder.
 */
#ifndef PCS_SWEEP_INPUTS_H
#define PCS_SWEEP_INPUTS_H

#include "sim/sweep/plan.h"

/** Add the copies that the request's folder lacks, and restore damaged ones. No intact copy is
 *  replaced or removed. The caller holds the lock of the results. Blocks. */
enum pcs_status pcs_inputs_keep(const struct pcs_plan *plan,
                                const struct pcs_sweep_request *request, struct pcs_error *error);

#endif
