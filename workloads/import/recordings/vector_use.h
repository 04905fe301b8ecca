/*
 * When each rank called a vector. All vectors that were open together share a rank's clock.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_VECTOR_USE_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_VECTOR_USE_H

#include "workloads/import/import.h"

/** The calls of one rank, in the order of time. */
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

/** The use must be released whatever the result. @return 0, or -1 when out of memory */
int pcs_vector_use_init(struct pcs_vector_use *use, const struct pcs_import_result *vector);
void pcs_vector_use_fini(struct pcs_vector_use *use);

/** @return how many calls ended before a moment */
size_t pcs_rank_use_count_before(struct pcs_rank_use use, double moment_s);

#endif
