/*
 * Shows on stderr how far a rank program has come that the user started with smpirun.
 */
#ifndef PCS_RUN_LAUNCH_RANK_PROGRESS_H
#define PCS_RUN_LAUNCH_RANK_PROGRESS_H

#include <time.h>

#include "sim/run/results/recorder.h"

struct pcs_rank_progress {
    struct pcs_run_progress progress;
    time_t begin;
    double shown_s;
};

/** Attach the display to @p recorder. It stays where it is, and borrows @p scenario. */
void pcs_rank_progress_start(struct pcs_rank_progress *display, const struct pcs_scenario *scenario,
                             struct pcs_recorder *recorder);

/** Clear the terminal's line. A display of zeros is allowed. */
void pcs_rank_progress_end(const struct pcs_rank_progress *display);

#endif
