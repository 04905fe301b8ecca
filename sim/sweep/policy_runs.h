/*
 * The runs of a sweep that have a policy.
 */
#ifndef PCS_SWEEP_POLICY_RUNS_H
#define PCS_SWEEP_POLICY_RUNS_H

#include "sim/sweep/plan.h"

/** The label and the digest of the file have columns in a sweep's tables, even if they are fixed.
 */
#define PCS_POLICY_KEYS 2

/** Append those of these keys that do not vary to a plan without runs, which has room for them. */
void pcs_policy_runs_add_keys(struct pcs_plan *plan);

/** Give a new run its values of these keys. */
void pcs_policy_runs_describe(struct pcs_plan *plan, struct pcs_planned_run *run,
                              const struct pcs_scenario *scenario);

/** @return whether a finished row must not count, because its result folder has since been
 * withdrawn, or replaced by that of other data. Blocks. */
bool pcs_policy_row_is_replaced(const char *folder, const struct pcs_stored_run *row);

/** @return PCS_BAD_INPUT with @p error if a selected run has a policy, but nothing names its file
 */
enum pcs_status pcs_policy_runs_check_file(const struct pcs_plan *plan, struct pcs_error *error);

#endif
