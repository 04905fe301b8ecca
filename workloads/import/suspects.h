/*
 * Names the ranks that stand out in more steps than chance explains.
 */
#ifndef PCS_WORKLOADS_IMPORT_SUSPECTS_H
#define PCS_WORKLOADS_IMPORT_SUSPECTS_H

#include "workloads/import/internal.h"

/** How often each rank stood out, and by how much. */
struct pcs_outliers {
    struct pcs_rank_outliers {
        double steps, seconds;
    } * ranks;
    int ranks_n;
    double steps; /**< in which any rank stood out */
};

struct pcs_suspects {
    int n; /**< 0 if the rank that stands out changes from step to step */
           /** "rank 3", "ranks 1, 2, 5 and 4 more", or "a changing rank"; kept by the import. */
    const char *text;
    double mean_s; /**< by which they stood out, in the steps in which they did */
};

/** Release them with pcs_outliers_fini(). @return false when there is no memory, which makes the
 * import fail */
bool pcs_outliers_init(struct pcs_outliers *outliers, struct pcs_import *import, int ranks);
void pcs_outliers_fini(struct pcs_outliers *outliers);

static inline void pcs_outliers_add(struct pcs_outliers *outliers, int rank, double seconds)
{
    outliers->ranks[rank].steps++;
    outliers->ranks[rank].seconds += seconds;
}

/** @param ranks  the import's number of each counted rank; NULL if they are the same */
struct pcs_suspects pcs_outliers_find_suspects(const struct pcs_outliers *outliers,
                                               struct pcs_import *import, const int *ranks);

struct pcs_duration_text {
    char text[32];
};

/** @return a time with at most two significant digits, such as "4 ms", "180 ms" or "1.5 s" */
struct pcs_duration_text pcs_import_format_duration(double seconds);

/**
 * Test whether the timer of a trace misses a slow phase but includes the wait for that phase
 * (late_timer.c). The straggler then has the shortest time.
 *
 * @param outliers  zeroed; counts the steps in which each rank is far faster than the slowest ranks
 */
bool pcs_trace_has_late_timer(struct pcs_import *import, const struct pcs_delay_table *table,
                              struct pcs_outliers *outliers);

#endif
