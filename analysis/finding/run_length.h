/*
 * The signs that a result holds only for so few steps, which raise the caveat short-run.
 */
#ifndef PCS_ANALYSIS_FINDING_RUN_LENGTH_H
#define PCS_ANALYSIS_FINDING_RUN_LENGTH_H

#include "analysis/summary.h"

/** A smaller bias of a step time is not worth a caveat. */
#define PCS_BIAS_MIN 0.03

/** Zero-initialised, there is no sign. */
struct pcs_length_signs {
    uint32_t steps;
    bool has_scenario; /**< the next two members are known */
    uint32_t warmup;
    uint32_t period; /**< the steps between two rounds of all ranks, with local steps */
    double idle_share;
    double end_gap; /**< see pcs_end_gap(); 0 if it is small, or if more steps would not close it */
    bool is_gap_by_chance; /**< it is known that no lasting straggler makes that gap */
    double seed_spread;    /**< the coefficient of variation of the baseline's step time */
    double rare_delays; /**< how often all runs together expect their rarest delay that matters */
};

/** @return by which share the job's step is longer than that of the median rank. The end of a run
 *  waits for the ranks that are behind, which a longer run would let catch up. The
 *  share is negative if most ranks began the measured steps long before the last one. */
static inline double pcs_end_gap(const struct pcs_summary_figures *figures)
{
    return figures->throughput_steps_per_s / pcs_job_steps_per_s(figures) - 1;
}

#endif
