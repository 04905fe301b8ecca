/*
 * Which stored run counts for each planned one, and which runs remain to be done.
 *
 * A stored run counts if it has the same id or alias, machine and data. A finished run is preferred
 * to a failure, and a run of this build to one of another build. Of a policy's runs, the latest
 * counts.
 */
#ifndef PCS_SWEEP_LOOKUP_H
#define PCS_SWEEP_LOOKUP_H

#include "sim/sweep/plan.h"

/** Set `stored` of all runs from a sweep folder. */
enum pcs_status pcs_lookup_runs(struct pcs_plan *plan, const char *folder, struct pcs_error *error);

/** Set `is_selected` of the runs that this command has to do. @return their number */
size_t pcs_lookup_select(struct pcs_plan *plan, const struct pcs_sweep_request *request);

/** Report the kept runs of other builds, and data that has changed. */
void pcs_lookup_send_notices(const struct pcs_plan *plan, const struct pcs_notices *notices);

/** @return whether a stored run has the machine of a planned one */
bool pcs_lookup_has_machine(const struct pcs_planned_run *run, const struct pcs_stored_run *stored);

#endif
