/*
 * The conditions of the table in caveats.c. Each weighs the evidence and, if its caveat applies,
 * writes the sentences.
 */
#ifndef PCS_ANALYSIS_FINDING_CONDITIONS_H
#define PCS_ANALYSIS_FINDING_CONDITIONS_H

#include <stdio.h>

#include "analysis/finding/caveats.h"

/** @param out  is NULL if only the weight is wanted */
typedef enum pcs_caveat_weight pcs_caveat_condition(const struct pcs_evidence *evidence,
                                                    struct pcs_string *out);

/** Append sentences like printf() does, unless @p out is NULL. */
void pcs_caveat_say(struct pcs_string *out, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* of_runs.c: what the figures of a run and of its baseline show. */
pcs_caveat_condition pcs_check_unequal_data, pcs_check_unchecked_data, pcs_check_mixed_revisions,
    pcs_check_unequal_work, pcs_check_diverged, pcs_check_missed_target, pcs_check_worse_loss,
    pcs_check_lost_work, pcs_check_slowest_rank, pcs_check_growing_staleness, pcs_check_ties,
    pcs_check_baseline_copies, pcs_check_invented_stragglers, pcs_check_approximate,
    pcs_check_free_view, pcs_check_density;

/* of_recordings.c: whether runs can be paired. The second is a part of unequal-work. */
pcs_caveat_condition pcs_check_no_baseline, pcs_check_own_times;

/* of_servers.c: who computes how many gradients. The last two are parts of unequal-work. */
pcs_caveat_condition pcs_check_fastest_rank, pcs_check_gradients, pcs_check_warmups;

/* of_length.c: whether the run is long enough. */
pcs_caveat_condition pcs_check_short_run;

/* of_logs.c: how far measured times stand for the job. */
pcs_caveat_condition pcs_check_one_step, pcs_check_pipeline_stages, pcs_check_partial_replicas,
    pcs_check_other_network, pcs_check_small_sample, pcs_check_few_ranks, pcs_check_few_nodes,
    pcs_check_copied_slow_ranks, pcs_check_loop_collectives;

#endif
