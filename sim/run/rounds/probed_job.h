/*
 * What is known of a job without a probe. Estimates use it also in programs that lack the built-in
 * machine.
 */
#ifndef PCS_RUN_ROUNDS_PROBED_JOB_H
#define PCS_RUN_ROUNDS_PROBED_JOB_H

#include "sim/run/rounds/walk.h"
#include "sim/scenario/scenario.h"

/* A scenario as the ranks run it, placed on its network. */
struct pcs_probed_job {
    struct pcs_scenario scenario;
    struct pcs_network *network;
    int *places; /* NULL, with errno, if it could not be placed */
};

struct pcs_probed_job pcs_probed_job_make(const struct pcs_scenario *scenario);
void pcs_probed_job_fini(struct pcs_probed_job *job);

/** @return the exchange of one bucket, which borrows from the job */
struct pcs_exchange pcs_probed_job_exchange(const struct pcs_probed_job *job, int bucket);

#endif
