/*
 * The work and the time of a run's mean step. Over seeds these are added, and not the rates.
 */
#ifndef PCS_ANALYSIS_REPORT_EFFORT_H
#define PCS_ANALYSIS_REPORT_EFFORT_H

#include "analysis/results/run.h"

static inline struct pcs_effort pcs_effort_of_steps(double steps_per_s)
{
    return (struct pcs_effort){1, 1 / steps_per_s};
}

static inline struct pcs_effort pcs_effort_of_goodput(const struct pcs_run *run)
{
    const struct pcs_summary_figures *figures = &run->summary.figures;

    return (struct pcs_effort){run->summary.ranks * figures->counted_share,
                               pcs_job_step_s(figures)};
}

#endif
