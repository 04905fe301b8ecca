/*
 * The compute times that drive a run of the round-level model.
 */
#ifndef PCS_RUN_ROUNDS_WORK_H
#define PCS_RUN_ROUNDS_WORK_H

#include <stdatomic.h>

#include "sim/scenario/scenario.h"

/** Compute times in seconds, finite and not negative. */
struct pcs_rounds_work {
    /** The table, indexed [step * ranks + rank], with at least the run's steps. */
    const double *work_s;
    /** Injected delays in the same layout, which precede the forward pass; NULL if none. */
    const double *delay_s;

    /** If true, a rank that skips steps also skips their times, so that all ranks stay aligned
     *  with a measured log. If false, the scenario's workload.skip_times decides. */
    bool skips_times;

    void *owned; /**< memory that pcs_rounds_work_fini() releases; may be NULL */
};

/** @return the injected delay at @p index of the table */
static inline double pcs_rounds_work_delay_s(const struct pcs_rounds_work *work, size_t index)
{
    return work->delay_s ? work->delay_s[index] : 0;
}

/** @return the work and the delay at @p index together */
static inline double pcs_rounds_work_compute_s(const struct pcs_rounds_work *work, size_t index)
{
    return work->work_s[index] + pcs_rounds_work_delay_s(work, index);
}

/**
 * Draw the table of a scenario from the same random streams as the other machines. The table can
 * be shared by all rules and threads with the same ranks, seed and workload. Any scenario is
 * accepted: a compute limit is ignored, and periodic noise is drawn as if no rank ever waited.
 *
 * @param stop  makes the call fail once it is true; may be NULL
 * @param work  to be released with pcs_rounds_work_fini() if the call returns PCS_OK
 */
enum pcs_status pcs_rounds_work_draw(const struct pcs_scenario *scenario, const atomic_bool *stop,
                                     struct pcs_rounds_work *work, struct pcs_error *error);

/** @return the memory that pcs_rounds_work_draw() allocates */
double pcs_rounds_work_bytes(const struct pcs_scenario *scenario);

/** Release the tables that pcs_rounds_work_draw() allocated. */
void pcs_rounds_work_fini(struct pcs_rounds_work *work);

#endif
