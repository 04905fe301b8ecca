/*
 * The steps of a loop with several vectors.
 *
 * All its recordings count a rank's time from the same moment, and each takes the waiting in the
 * others for own time. A joint step ends with the last of its merged vectors. Its waiting is that
 * of all calls which end in it, and the rest is own time.
 *
 * A turn begins with a step that follows calls of another loop, and lasts until the last rank has
 * left it. All ranks lose the same time before a turn, so their clocks stay comparable.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_JOINT_STEPS_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_JOINT_STEPS_H

#include "workloads/import/internal.h"
#include "workloads/import/recordings/loops.h"

struct pcs_joint_step {
    double post_s, block_s, end_s; /**< the moments of the first post, the first wait and the end */
    double leader_block_s;
    double waits_s, longest_wait_s;
    double barrier_s; /**< the waiting in other vectors that wait for all ranks */
    bool has_barrier, follows_rest;
    double turn_s; /**< when the last call of another loop ended in this step, or 0 */
    double cut_s;  /**< the part of the step that belongs to other loops */
};

struct pcs_joint_steps {
    struct pcs_import_result *leader;
    size_t *firsts, *counts;      /**< of each rank's calls of the leader; the counts may shrink */
    struct pcs_joint_step *steps; /**< for each of these calls */
    struct pcs_joint_bucket *buckets;
    int buckets_n;
    bool has_barriers;
    bool has_rests; /**< of the merged vectors */
};

static inline struct pcs_joint_step *pcs_joint_steps_of(const struct pcs_joint_steps *joint,
                                                        int rank)
{
    return joint->steps + joint->firsts[rank];
}

/** Make a step for each call of the leader, which must then be merged first. */
void pcs_joint_steps_init(struct pcs_joint_steps *joint, struct pcs_import_result *leader);
void pcs_joint_steps_fini(struct pcs_joint_steps *joint);

/** Set the steps' `turn_s`, before any merge. */
void pcs_joint_steps_mark_turns(struct pcs_joint_steps *joint, const struct pcs_loops *loops,
                                int loop);

/** @return whether a vector has a call for each of the leader's, in the same span of time */
bool pcs_joint_steps_fit(const struct pcs_joint_steps *joint,
                         const struct pcs_import_result *vector);

/** Make such a vector a part of the gradient. */
void pcs_joint_steps_merge(struct pcs_joint_steps *joint, const struct pcs_import_result *vector);

/** The use of a vector in the steps after the first. */
struct pcs_joint_waits {
    size_t calls;   /**< of all ranks */
    uint32_t steps; /**< in which rank 0 called it */
};

/** Count the waiting in any other vector, after all merges. */
struct pcs_joint_waits pcs_joint_steps_add_waits(struct pcs_joint_steps *joint,
                                                 const struct pcs_vector_use *vector);

/** Set the steps' `cut_s`, after all merges. @return whether other loops still distort the times */
bool pcs_joint_steps_cut_turns(struct pcs_joint_steps *joint);

/** Replace the leader's calls and buckets, and fill the import's times unless it wants calls.
 *  @return 0, or -1 with the import's error */
int pcs_joint_steps_finish(struct pcs_joint_steps *joint, struct pcs_import *import);

#endif
