/*
 * Who is at work in a sweep's folder. Locks are the system's: they end with the process that has
 * them, and hold between hosts where the file system passes them on, as NFS does.
 */
#ifndef PCS_SWEEP_LOCK_H
#define PCS_SWEEP_LOCK_H

#include "sim/sweep/plan.h"

/** The I-th part of N: of each N runs in order, the I-th. */
struct pcs_sweep_part {
    int i, n; /**< 1 <= i <= n <= PCS_SWEEP_PARTS_MAX */
};
#define PCS_SWEEP_PARTS_MAX 1000000

static inline bool pcs_sweep_part_has(struct pcs_sweep_part part, size_t run)
{
    return run % (size_t)part.n == (size_t)part.i - 1;
}

struct pcs_sweep_lock {
    const char *folder;
    int fd;           /**< holds the locks until it is closed */
    bool is_reliable; /**< no process on any host can do the same part now */
};

/** Open the lock file without locking it. @return an exit code, after a message */
int pcs_sweep_lock_open(struct pcs_sweep_lock *lock, const char *folder);

/**
 * Begin a part. At the same time only other parts of the same sweep, cut into as many, can be at
 * work in the folder, so that no run is done twice.
 * Where the file system cannot ensure this, a warning is printed and the part goes on.
 *
 * @return an exit code, after a message
 */
int pcs_sweep_lock_part(struct pcs_sweep_lock *lock, const struct pcs_plan *plan,
                        struct pcs_sweep_part part);

/** Wait until no other part collects, and be the one that does. */
void pcs_sweep_lock_results(const struct pcs_sweep_lock *lock);

#endif
