/*
 * Divides the vectors that were open together into the loops that used them together.
 *
 * Ranks drift apart, but all use their vectors in the same order. So the order of the calls on one
 * rank decides, and no times of different ranks are compared.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_LOOPS_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_LOOPS_H

#include "workloads/import/import.h"

/** The calls of one rank, in the order of time. All vectors share the rank's clock. */
struct pcs_rank_use {
    struct pcs_call_time {
        double end_s, wait_s;
        bool follows_rest;
    } *calls;
    size_t n;
};

struct pcs_vector_use {
    struct pcs_rank_use *ranks;
    int ranks_n;
    struct pcs_call_time *calls; /**< of all ranks */
    size_t calls_n;
    uint64_t bytes; /**< of one call */
    char *rule;     /**< "" for sync */
    bool is_closed;

    /* pcs_loops_find() sets the rest. */
    int loop;           /**< the only one that uses it, or PCS_LOOP_SHARED */
    bool outlasts_loop; /**< it carries gradients in many steps that belong to no loop */
};

/** The loops release it. */
void pcs_vector_use_init(struct pcs_vector_use *use, const struct pcs_import_result *vector);

/** @return how many calls ended before a moment */
size_t pcs_rank_use_count_before(struct pcs_rank_use use, double moment_s);

/** The vector is called in several of the loops, or only outside them. */
#define PCS_LOOP_SHARED (-1)

/** Starts zeroed, and owns its arrays. */
struct pcs_loops {
    struct pcs_vector_use *vectors; /**< with equally many ranks */
    int vectors_n;
    int *leaders; /**< the vector that defines each loop's steps; the main loop comes first */
    int n;
};

/** Find at least one loop in the `vectors`. */
void pcs_loops_find(struct pcs_loops *loops);

/** Release the memory and leave the loops zeroed. */
void pcs_loops_fini(struct pcs_loops *loops);

/** @return whether a vector is a loop's own, or shared */
static inline bool pcs_loops_may_use(const struct pcs_loops *loops, int loop, int vector)
{
    return loops->vectors[vector].loop == loop || loops->vectors[vector].loop == PCS_LOOP_SHARED;
}

#endif
