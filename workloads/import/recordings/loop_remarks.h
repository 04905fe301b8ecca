/*
 * The sentences that say which vectors and calls of a program a result covers.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_LOOP_REMARKS_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_LOOP_REMARKS_H

#include "workloads/import/recordings/loops.h"

/** What the steps of a loop contain of one vector. */
struct pcs_vector_share {
    bool is_merged;
    size_t calls; /**< otherwise, the calls of all ranks whose waiting counts */
};

struct pcs_read_loop {
    const struct pcs_loops *loops;
    int loop;
    const char *path;                      /**< of its leader */
    char *const *names;                    /**< of all vectors */
    const struct pcs_vector_share *shares; /**< of all vectors */
    bool is_distorted;                     /**< by the other loops */
    bool is_for_report;
};

void pcs_loop_remarks_add(const struct pcs_read_loop *read, struct pcs_string remarks[PCS_REMARKS]);

#endif
