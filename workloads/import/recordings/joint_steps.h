/*
 * The steps of a program with several vectors.
 *
 * All its recordings count a rank's time from the same moment, and each takes the waiting in the
 * others for own time. A joint step ends with the last of its merged vectors. Its waiting is that
 * of all calls which end in it, and the rest is own time. Functions return 0, or -1 when out of
 * memory.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_JOINT_STEPS_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_JOINT_STEPS_H

#include "workloads/import/internal.h"

struct pcs_joint_steps {
    struct pcs_import_result *leader;
    size_t *firsts, *counts;      /**< of each rank's calls of the leader; the counts may shrink */
    struct pcs_joint_step *steps; /**< for each of these calls */
    struct pcs_joint_bucket *buckets;
    int buckets_n;
    bool has_barriers;
};

/** Begin with the leader's calls. The steps must be released whatever the result. */
int pcs_joint_steps_init(struct pcs_joint_steps *joint, struct pcs_import_result *leader);
void pcs_joint_steps_fini(struct pcs_joint_steps *joint);

/** @return whether a vector has a call for each of the leader's, in the same span of time */
bool pcs_joint_steps_fit(const struct pcs_joint_steps *joint,
                         const struct pcs_import_result *vector);

/** Make such a vector a part of the gradient. */
int pcs_joint_steps_merge(struct pcs_joint_steps *joint, const struct pcs_import_result *vector);

/** Count the waiting in any other vector, after all merges.
 *  @return in how many steps after the first rank 0 called it */
uint32_t pcs_joint_steps_add_waits(struct pcs_joint_steps *joint,
                                   const struct pcs_import_result *vector);

/** Replace the leader's calls and buckets, and fill the import's times unless it wants calls. */
int pcs_joint_steps_finish(struct pcs_joint_steps *joint, struct pcs_import *import);

#endif
