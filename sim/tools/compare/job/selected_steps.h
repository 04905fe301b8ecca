/*
 * Workloads that select steps. Their gain depends on the length of the run, so a comparison
 * simulates that length instead of choosing its own.
 */
#ifndef PCS_COMPARE_SELECTED_STEPS_H
#define PCS_COMPARE_SELECTED_STEPS_H

#include "sim/tools/compare/job/job.h"

/** Set the job's run_steps, after its source has been loaded. @return 0, or -1 with @p error */
int pcs_compare_find_run_steps(struct pcs_compare_job *job, struct pcs_error *error);

void pcs_compare_explain_selections(const struct pcs_compare_job *job,
                                    struct pcs_words *assumptions, struct pcs_words *warnings);

#endif
