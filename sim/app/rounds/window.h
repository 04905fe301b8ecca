/*
 * The steps of a run's work that are in memory. A table is used in place. Work that is supplied
 * step by step is kept from the slowest rank's step to the fastest rank's.
 */
#ifndef PCS_APP_ROUNDS_WINDOW_H
#define PCS_APP_ROUNDS_WINDOW_H

#include "sim/app/rounds/work.h"

struct pcs_window {
    struct pcs_rounds_work work;
    size_t ranks;
    double **steps;        /**< the times of each supplied step; NULL with a table */
    uint32_t first, end;   /**< the supplied steps that are in memory */
    uint32_t unused_end;   /**< the memory of earlier steps may be reused */
    bool is_out_of_memory; /**< times have been reported as 0 since then */
};

/** @return whether there was memory; the window must be released in either case */
bool pcs_window_init(struct pcs_window *window, const struct pcs_rounds_work *work, int ranks,
                     uint32_t steps);
void pcs_window_fini(struct pcs_window *window);

/** Ask for all steps up to and including @p step. @return whether there was memory */
bool pcs_window_extend(struct pcs_window *window, uint32_t step);

static inline double pcs_window_work_s(struct pcs_window *window, uint32_t step, int rank)
{
    if (window->work.work_s)
        return window->work.work_s[step * window->ranks + (size_t)rank];
    return step < window->end || pcs_window_extend(window, step) ? window->steps[step][rank] : 0;
}

static inline double pcs_window_delay_s(const struct pcs_window *window, uint32_t step, int rank)
{
    return window->work.delay_s ? window->work.delay_s[step * window->ranks + (size_t)rank] : 0;
}

/** @return the work and the delay of a step together */
static inline double pcs_window_compute_s(struct pcs_window *window, uint32_t step, int rank)
{
    return pcs_window_work_s(window, step, rank) + pcs_window_delay_s(window, step, rank);
}

#endif
