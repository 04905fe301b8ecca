/*
 * Who is at work in a sweep's folder. Locks are the system's: they end with the process that has
 * them, and hold between hosts where the file system passes them on, as NFS does.
 */
#ifndef PCS_SWEEP_LOCK_H
#define PCS_SWEEP_LOCK_H

#include "sim/sweep/plan.h"

struct pcs_sweep_lock {
    const char *folder;
    int fd;           /**< holds the locks until it is closed */
    bool is_reliable; /**< no process on any host can do the same part now */
};

/** Open the lock file without locking it. */
enum pcs_status pcs_sweep_lock_open(struct pcs_sweep_lock *lock, const char *folder,
                                    struct pcs_error *error);

/**
 * Begin a part. At the same time only other parts of the same sweep, cut into as many, can be at
 * work in the folder, so that no run is done twice.
 * Where the file system cannot ensure this, a warning is sent and the part goes on.
 */
enum pcs_status pcs_sweep_lock_part(struct pcs_sweep_lock *lock, const struct pcs_plan *plan,
                                    struct pcs_sweep_part part, const struct pcs_notices *notices,
                                    struct pcs_error *error);

/** Wait until no other command replaces the folder's tables or its sweep file, and be the one that
 *  does. */
void pcs_sweep_lock_results(const struct pcs_sweep_lock *lock);
void pcs_sweep_unlock_results(const struct pcs_sweep_lock *lock);

/** Wait until no other command is submitting a job for the folder. */
void pcs_sweep_lock_submission(const struct pcs_sweep_lock *lock);

#endif
