/*
 * Runs a comparison's tasks on all processors, reports their cost and progress on stderr, and ends
 * the command on a signal.
 */
#ifndef PCS_CLI_COMPARE_PROGRESS_H
#define PCS_CLI_COMPARE_PROGRESS_H

#include <time.h>

#include "sim/studies/compare/comparison.h"

struct pcs_compare_progress {
    int signal;         /**< that interrupted the tasks, or 0 */
    double announced_s; /**< the processor time that was announced, or 0 */
    time_t begin;
    double shown_s; /**< when progress was last shown, from the beginning */
};

/** Install the signal handlers. @return a monitor that borrows @p progress */
struct pcs_compare_monitor pcs_compare_progress_start(struct pcs_compare_progress *progress);

#endif
