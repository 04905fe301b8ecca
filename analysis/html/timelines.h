/*
 * What a few ranks do in a few steps of runs, as a picture on a page.
 */
#ifndef PCS_ANALYSIS_HTML_TIMELINES_H
#define PCS_ANALYSIS_HTML_TIMELINES_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/** How many steps of each rank are enough for a picture. */
#define PCS_TIMELINE_STEPS 16
/** How many steps of the first run a wide picture shows. */
#define PCS_TIMELINE_DRAWN_STEPS 4

/** A step of a rank: it computes until it arrives, and returns when it has the sum. */
struct pcs_timeline_step {
    int rank;
    uint32_t step; /**< from 0 */
    double begin_s, arrive_s, return_s;
    double start_s; /**< of the step's round; who arrives later waits for nobody */
};

struct pcs_timeline {
    const char *title;                     /**< such as "Wait for half" */
    const struct pcs_timeline_step *steps; /**< of all ranks; those of a rank in their order */
    size_t steps_n;
};

/**
 * Draw four steps of the first run, and the other one, if there is one, in the same time; of up to
 * 8 ranks, the slowest of these steps among them.
 *
 * @param names  of the ranks; NULL: their numbers
 */
void pcs_draw_timelines(FILE *out, const struct pcs_timeline *timelines, int n, char **names);

#endif
