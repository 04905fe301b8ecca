/*
 * The traces of a scenario whose times are drawn. A comparison extends them to more ranks as it
 * extends a log, unless the scenario asks for shifted copies.
 */
#ifndef PCS_COMPARE_SCENARIO_TRACES_H
#define PCS_COMPARE_SCENARIO_TRACES_H

#include "sim/tools/compare/job/job.h"

/** Choose aligned copies for each trace that @p scenario extends without stating a method. */
void pcs_compare_align_traces(struct pcs_scenario *scenario);

/** @return the steps of the longest trace that the job's draws extend by @p method; 0 if none */
uint32_t pcs_compare_copied_steps(const struct pcs_compare_job *job, enum pcs_copy_method method);

/** Add an assumption for each method of copying that the job's draws use.
 *  @param steps  that are simulated per seed */
void pcs_compare_explain_traces(const struct pcs_compare_job *job, uint32_t steps,
                                struct pcs_words *assumptions);

#endif
