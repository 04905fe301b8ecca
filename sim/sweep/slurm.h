/*
 * --engine slurm: Slurm starts `pcollsim sweep --part I/N` for each part that has selected runs.
 */
#ifndef PCS_SWEEP_SLURM_H
#define PCS_SWEEP_SLURM_H

#include "sim/base/text/words.h"
#include "sim/sweep/plan.h"

/**
 * Submit the parts as an array job, unless the folder's last job is still queued or running.
 * It is an error if that job does other work. With --wait, wait for the job.
 *
 * @param is_running  set to whether the job goes on
 */
enum pcs_status pcs_sweep_run_on_slurm(struct pcs_plan *plan,
                                       const struct pcs_sweep_request *request, bool *is_running,
                                       struct pcs_error *error);

/** @return the absolute path of this program */
struct pcs_file_path pcs_sweep_program(void);

#endif
