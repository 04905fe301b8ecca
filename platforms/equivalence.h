/*
 * Whether two networks are the same for one job, however much their unused parts differ.
 */
#ifndef PCS_PLATFORMS_EQUIVALENCE_H
#define PCS_PLATFORMS_EQUIVALENCE_H

#include "platforms/platform.h"

/** A job's ranks on a network. It has passed pcs_platform_check(). */
struct pcs_placed_job {
    struct pcs_platform_spec spec;
    enum pcs_placement placement;
    int ranks;
};

/**
 * Compare the routes between all ranks of two jobs of the same model and size. Blocks if a job has
 * a placement file.
 *
 * @return true if the routes match link by link, with the same speeds and the same sharing, so that
 *         all messages take the same time; false if they do not, and also if the comparison would
 *         need too much time or memory
 */
bool pcs_routes_are_equivalent(const struct pcs_placed_job *a, const struct pcs_placed_job *b);

/** @return false only if no route between two ranks has a link of this kind */
bool pcs_routes_may_cross(const struct pcs_placed_job *job, enum pcs_link_kind kind);

/** The smallest part of a network that holds all ranks. */
enum pcs_job_extent {
    PCS_EXTENT_HOST,
    PCS_EXTENT_SWITCH, /**< a router, a leaf switch, or a group of the rendering spread */
    PCS_EXTENT_GROUP,  /**< a group or a pod */
    PCS_EXTENT_NETWORK /**< also the answer if the ranks cannot be placed */
};

enum pcs_job_extent pcs_job_extent(const struct pcs_placed_job *job);

bool pcs_times_are_equal(const struct pcs_times *a, const struct pcs_times *b);

#endif
