/*
 * How the GPUs of a job form replicas, and how long a replica computes.
 */
#ifndef PCS_WORKLOADS_LAYOUT_H
#define PCS_WORKLOADS_LAYOUT_H

#include "sim/base/text/error.h"

enum pcs_axis { PCS_AXIS_DP, PCS_AXIS_PP, PCS_AXIS_TP, PCS_AXIS_SHARD, PCS_AXES };

struct pcs_job_layout {
    enum pcs_axis order[PCS_AXES]; /**< slowest-varying first */
    int sizes[PCS_AXES];           /**< in GPUs; 1 for an axis that the job does not use */
    int logged[PCS_AXES];          /**< in ranks of the log; 1 for an axis that it leaves out */
    int micro_batches;             /**< per step; the parser sets 1 */
};

/** @return the layout in which each of @p ranks ranks is a replica of one GPU */
struct pcs_job_layout pcs_job_layout_flat(int ranks);

/** Parse "pp=2,dp=32,tp=2", for a log with one rank per GPU. @return 0, or -1 with @p error */
int pcs_job_layout_parse(const char *text, struct pcs_job_layout *layout, struct pcs_error *error);

/** Decide whether the @p ranks of a log are GPUs, tensor-parallel groups or replicas.
 *  @return 0, or -1 with @p error if they can be none of these */
int pcs_job_layout_match(struct pcs_job_layout *layout, int ranks, struct pcs_error *error);

int pcs_job_layout_replica_gpus(const struct pcs_job_layout *layout);

/** @return how many ranks of the log form one replica */
int pcs_job_layout_members(const struct pcs_job_layout *layout);

/** @return the log's rank for a member of a replica; members are numbered stage by stage */
int pcs_job_layout_rank(const struct pcs_job_layout *layout, int replica, int member);

/**
 * A stage takes as long as its slowest GPU. A pipeline takes as long as its slowest stage, plus one
 * micro-batch in each other stage.
 *
 * @param members_s  the times of the replica's members in one step
 */
double pcs_job_layout_replica_s(const struct pcs_job_layout *layout, const double *members_s);

/** @return the factor by which filling and draining lengthens a pipeline of equal stages */
double pcs_job_layout_bubble(const struct pcs_job_layout *layout);

#endif
