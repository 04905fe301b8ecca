/*
 * Scripts that wait for gnuplot. They are drawn on all processors, and several processes share the
 * pages of a long one.
 */
#ifndef PCS_CLI_REPORT_PLOT_QUEUE_H
#define PCS_CLI_REPORT_PLOT_QUEUE_H

#include <stddef.h>

#include "sim/run/launch/child.h"

constexpr int PCS_PLOT_NAME_SIZE = 64;

/** A queue that is all zero is empty. */
struct pcs_plot_queue {
    struct pcs_plot_job {
        char name[PCS_PLOT_NAME_SIZE];
        int pages;
        int part, parts; /**< The parts of a script follow each other. */
        int error;       /**< the errno if gnuplot could not be started */
        struct pcs_child_result result;
    } *jobs;
    size_t n;
    const char *folder;
};

/** Add the script NAME.gp, which has at most so many pages. */
void pcs_plot_queue_add(struct pcs_plot_queue *queue, const char *name, int pages);
/** Run gnuplot for every job. A signal that ends this early is raised again. */
void pcs_plot_queue_run(struct pcs_plot_queue *queue, const char *folder);
void pcs_plot_queue_fini(struct pcs_plot_queue *queue);

#endif
