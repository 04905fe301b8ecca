/*
 * The ranks and nodes whose repair would save time beyond chance. sim/tools/compare/README.md
 * has the method: excess.h tests for chance, and repair.c finds the times after a repair.
 */
#ifndef PCS_COMPARE_CULPRITS_SLOW_RANKS_H
#define PCS_COMPARE_CULPRITS_SLOW_RANKS_H

#include <stdint.h>

#include "sim/tools/compare/culprits/excess.h"

/** Nobody is named unless the repair makes waiting for all faster by this share, or they set the
 *  pace. */
#define PCS_REPAIR_GAIN_MIN 0.03

/** A slow rank, or consecutive ranks that are slow together. */
struct pcs_culprit {
    size_t first, ranks;

    /* What a repair finds: */
    bool *is_slow; /**< [step]; the caller provides it. NULL stands for a known slow host. */
    size_t slow_steps;
    bool has_pattern; /**< removing one factor or time from those steps repairs it */
    double factor;    /**< how many times as long as the others it takes in those steps */
    double excess_s;  /**< the time that the repair takes from one of its ranks, in all steps */
};

/** @param culprits  in the order of their ranks; at least one rank is not among them
 *  @return the repaired times in the order of @p times, to free() */
double *pcs_repair(const struct pcs_step_times *times, struct pcs_culprit *culprits, size_t n);

struct pcs_slow_ranks {
    size_t ranks, steps;
    size_t node_ranks;            /**< 0 if the size of a node is unknown */
    size_t n;                     /**< slow ranks; at most half of all */
    struct pcs_culprit *culprits; /**< in the order of their ranks; owned */
    size_t culprits_n;
    /** The repair would make even a job that never waits much faster, which ends with its slowest
     *  rank. Among many noisy ranks, waiting for all may hardly notice that. */
    bool set_pace;
    bool *slow_steps; /**< the memory of the culprits' steps; owned */
};

/** @param node_ranks  consecutive ranks that share a node; 0 if that is unknown */
void pcs_slow_ranks_find(const struct pcs_step_times *times, size_t node_ranks,
                         struct pcs_slow_ranks *slow);

/**
 * Add the ranks that are known to be slow by a factor. The culprits then belong to a job of
 * @p ranks, and cannot be repaired in the times that they were found in.
 *
 * @param factors  [ranks]; 1 for a healthy rank
 * @param total_s  the time of a healthy rank in all steps
 */
void pcs_slow_ranks_add(struct pcs_slow_ranks *slow, const double *factors, size_t ranks,
                        double total_s);

/** Release the culprits, so that no rank is slow. */
void pcs_slow_ranks_fini(struct pcs_slow_ranks *slow);

/** Repair the slow ranks in these or in other times of the same job. @return as pcs_repair() */
double *pcs_slow_ranks_repair(const struct pcs_slow_ranks *slow,
                              const struct pcs_step_times *times);

/** @return the culprit that holds @p rank, or NULL if the rank is healthy */
const struct pcs_culprit *pcs_slow_ranks_culprit_of(const struct pcs_slow_ranks *slow, size_t rank);

/** @return the culprit from which the repair takes most time; there must be one */
const struct pcs_culprit *pcs_slow_ranks_worst(const struct pcs_slow_ranks *slow);

/** @return whether @p culprit is slow in nearly all steps */
bool pcs_slow_ranks_is_steady(const struct pcs_slow_ranks *slow, const struct pcs_culprit *culprit);

/** @return how many of the slow ranks are so in nearly all steps */
size_t pcs_slow_ranks_count_steady(const struct pcs_slow_ranks *slow);

/** @return whether they follow each other without a gap */
bool pcs_slow_ranks_are_consecutive(const struct pcs_slow_ranks *slow);

/** @return whether they could be a pipeline stage: at least a quarter of all ranks, consecutive,
 *          alike, and slow in nearly all steps */
bool pcs_slow_ranks_are_group(const struct pcs_slow_ranks *slow);

struct pcs_stages {
    int n;               /**< the fewest stages that explain the times; 0 if there is no pattern */
    bool is_interleaved; /**< rank r is in stage r mod n; otherwise stages are consecutive ranks */
    int heaviest;        /**< the stage that takes longest */
    bool has_outlier;    /**< some rank is clearly slower than the heaviest stage */
};

/** @param times  of rank r in step t at [r * steps + t] */
void pcs_stages_find(const double *times, int ranks, uint32_t steps, struct pcs_stages *stages);

#endif
