/*
 * Ranks that are always slow: not now this one, now that one, but the same ones in every step.
 */
#ifndef PCS_ANALYSIS_ANSWER_SLOW_RANKS_H
#define PCS_ANALYSIS_ANSWER_SLOW_RANKS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct pcs_slow_ranks {
    int ranks;
    int n;          /**< that are slow; fewer than all */
    double *factor; /**< of each rank: how many times as long as the others it takes, 1 if it is not
                         slow; owned */
    double times;   /**< the same of all slow ranks together */
    double least, most; /**< factors of the slow ranks */
};

/**
 * Find them. A rank is always slow if it takes longer than the median of those that are not, in 9
 * of 10 steps and by 5 % on average, and if chance does that in less than one of 100 such traces.
 * Ranks whose excess is less than a quarter of the slowest rank's are left out.
 *
 * @param times  of rank r in step t at [r * steps + t]
 * @return 0, or -1 when there is no memory; then there is nothing to release
 */
int pcs_slow_ranks_find(const double *times, int ranks, uint32_t steps,
                        struct pcs_slow_ranks *slow);
void pcs_slow_ranks_fini(struct pcs_slow_ranks *slow);

/** @return whether they are a quarter of all ranks at least, consecutive and alike: a group */
bool pcs_slow_ranks_are_group(const struct pcs_slow_ranks *slow);

/** Write "rank 3", "ranks 32 to 63", "ranks 3, 7 and 9", or "ranks 3, 7 and 5 more".
 *  @param unit  "rank" or "replica"
 *  @param names  of all ranks */
void pcs_slow_ranks_names(const struct pcs_slow_ranks *slow, const char *unit, char **names,
                          char *text, size_t size);

#endif
