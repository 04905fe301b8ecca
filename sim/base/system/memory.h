/*
 * How much memory and processor time this process may use. On a cluster the limit is usually the
 * job's control group or a ulimit, not the memory of the node.
 */
#ifndef PCS_TEXT_MEMORY_H
#define PCS_TEXT_MEMORY_H

#include "sim/base/text/error.h"

struct pcs_memory_limit {
    double bytes;          /**< INFINITY if no limit is known */
    const char *source;    /**< a constant phrase for messages, such as "ulimit -v" */
    bool counts_addresses; /**< it also counts memory that is reserved but never used */
};

/**
 * @return the least of the physical memory, the limits of the control group and its ancestors,
 * `ulimit -v` and `ulimit -d`. Memory in use is not subtracted, so the answer is repeatable.
 * A size in $PCOLLSIM_MEMORY replaces them all.
 */
struct pcs_memory_limit pcs_memory_available(void);

/** @return 0, or -1 with @p error if $PCOLLSIM_MEMORY holds something other than a size */
int pcs_memory_check_environment(struct pcs_error *error);

/**
 * @param membership  a file in the format of /proc/self/cgroup
 * @param mount       the directory where control groups of version 1 or 2 are mounted
 * @return the least memory limit of the group and its ancestors in bytes, or INFINITY
 */
double pcs_memory_cgroup_limit(const char *membership, const char *mount);

/** @return likewise the least quota of processor time, in processors, or INFINITY */
double pcs_processor_cgroup_limit(const char *membership, const char *mount);

#endif
