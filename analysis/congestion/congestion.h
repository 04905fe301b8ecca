/*
 * Why rounds were slow, from the breakdown.csv and links.csv of runs with output.messages.
 */
#ifndef PCS_ANALYSIS_CONGESTION_CONGESTION_H
#define PCS_ANALYSIS_CONGESTION_CONGESTION_H

#include "analysis/measure/measure.h"
#include "analysis/results/trace.h"

#define PCS_BUSY_LINKS_MAX 8

struct pcs_busy_link {
    char name[64], link_class[32];
    double bytes, load_s; /**< per round */
    double lost_s;        /**< on it, by the critical path of a round; NAN if that was not stored */
    double rate_share;    /**< of its nominal rate; NAN likewise */
    int peak_flows;
};

/** Of the runs of one setting. It starts as zeros. */
struct pcs_congestion {
    int runs_n;
    uint64_t rounds_n; /**< after the warm-up, in all runs */
    double sums_s[PCS_ROUND_PARTS];

    /* Of the first run: */
    uint64_t first_seed;
    struct pcs_breakdown_row slowest;
    /** The first three links, and the first of each other class, by falling lost time and then by
     *  falling load. */
    struct pcs_busy_link links[PCS_BUSY_LINKS_MAX];
    int links_n;
    double contention_s, degradation_s; /**< per round, on all links together */
    int degraded_n;                     /**< of the links in use, counted in each direction */
    struct pcs_busy_link most_degraded;
};

/** Add a run if it has these files. Blocks. @return 0, or -1 with the error filled */
int pcs_congestion_add(struct pcs_congestion *congestion, const struct pcs_run *run,
                       const struct pcs_measure_options *options, struct pcs_error *error);

/** @return the parts of the mean round */
struct pcs_breakdown_row pcs_congestion_mean(const struct pcs_congestion *congestion);

/** @return the sum of a round's parts */
double pcs_breakdown_total_s(const struct pcs_breakdown_row *row);

/** Such as "host costs". */
extern const char *const pcs_round_part_names[PCS_ROUND_PARTS];

#endif
