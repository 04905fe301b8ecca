/*
 * How the measured replicas of a job lie on nodes.
 */
#ifndef PCS_COMPARE_NODES_H
#define PCS_COMPARE_NODES_H

#include "sim/tools/compare/job/job.h"

/** With fewer nodes, a step's median cannot separate a node's stalls from those of the job. */
#define PCS_COMPARE_NODES_MIN 4

/** @return how many replicas shared a node according to a recording; 0 if that is unknown */
int pcs_compare_recorded_node(const struct pcs_compare_job *job);

/** @return how many nodes were measured, if they are too few and are copied to further nodes; else
 *          0. Unless a recording tells, the nodes are taken to be those of the platform. */
int pcs_compare_few_nodes(const struct pcs_compare_job *job);

/** Move the job's `sync` and its settings to the hosts of a recording, unless the platform states
 *  its ranks per node. @return 0, or -1 with @p error */
int pcs_compare_keep_recorded_hosts(struct pcs_compare_job *job, struct pcs_error *error);

#endif
