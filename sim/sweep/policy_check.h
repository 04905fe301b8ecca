/*
 * A policy can read anything, so no digest shows that its stored runs still hold. A sweep therefore
 * repeats some of them before it keeps them.
 */
#ifndef PCS_SWEEP_POLICY_CHECK_H
#define PCS_SWEEP_POLICY_CHECK_H

#include "sim/sweep/lock.h"

/**
 * Repeat up to ten of the policy's runs that the plan keeps. If one has other figures, withdraw all
 * of them, so that they count as missing. The plan is then looked up anew. Blocks.
 *
 * @return PCS_FAILED, with nothing withdrawn, if a run could not be repeated
 */
enum pcs_status pcs_policy_check_runs(struct pcs_plan *plan,
                                      const struct pcs_sweep_request *request,
                                      const struct pcs_sweep_lock *lock, struct pcs_error *error);

#endif
