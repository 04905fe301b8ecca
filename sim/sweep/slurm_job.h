/*
 * The last Slurm job of a sweep folder. `slurm-job` holds only its id, for users' scripts, and
 * `slurm-plan` says what it was submitted for.
 */
#ifndef PCS_SWEEP_SLURM_JOB_H
#define PCS_SWEEP_SLURM_JOB_H

#include "sim/sweep/plan.h"

struct pcs_slurm_job {
    unsigned long id; /**< 0: there is none */
    char cluster[64]; /**< "": the default one */
    /** A hash of its runs, data and folder; "" if `slurm-plan` does not describe the job. */
    char plan[PCS_RUN_ID_LENGTH + 1];
    char repeats[4]; /**< the letters for --retry, --redo-stale and --keep-runs, or dashes */
};

/** @return the job that would do a request, without an id */
struct pcs_slurm_job pcs_slurm_job_for(const struct pcs_plan *plan,
                                       const struct pcs_sweep_request *request);

/** @return whether @p job does all that @p wanted would */
bool pcs_slurm_job_covers(const struct pcs_slurm_job *job, const struct pcs_slurm_job *wanted);

enum pcs_status pcs_slurm_job_read(struct pcs_slurm_job *job, const char *folder,
                                   struct pcs_error *error);
enum pcs_status pcs_slurm_job_write(const struct pcs_slurm_job *job, const char *folder,
                                    struct pcs_error *error);

#endif
