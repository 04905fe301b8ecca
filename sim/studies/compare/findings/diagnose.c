/*
 * What the compute times show without any simulation: slow ranks, pipeline stages, and the causes
 * of the waiting.
 */
#include <math.h>
#include <stdlib.h>

#include "sim/studies/compare/comparison.h"

/* With more groups than this, a slow one that is not the last is more likely a slow node. */
#define FEW_STAGES 4

static struct pcs_step_times times_of(const struct pcs_step_log *log)
{
    return (struct pcs_step_times){log->times_s, (size_t)log->ranks, log->steps};
}

int pcs_compare_add_to_profile(struct pcs_comparison *c, const struct pcs_step_log *log)
{
    if (pcs_step_profile_add(&c->profile, log) < 0)
        return -1;
    c->worst_share = pcs_step_profile_decisive_step(&c->profile, &c->worst_step);
    return 0;
}

int pcs_compare_repair(struct pcs_comparison *c, const struct pcs_step_log *log)
{
    const struct pcs_step_times times = times_of(log);

    pcs_step_log_fini(&c->repaired);
    if (pcs_step_log_init_times(&c->repaired, pcs_slow_ranks_repair(&c->slow, &times), log->ranks,
                                log->steps) < 0)
        return -1;
    return pcs_step_log_add_copies(&c->repaired, log->job_ranks);
}

/* A stage is heavy in every step, so ranks that are slow only at times are looked at as repaired.
 */
static int find_stages(struct pcs_comparison *c, const double *repaired_s)
{
    const struct pcs_import_result *measured = c->job.request->measured;
    const struct pcs_stages *stages = &c->stages;
    const size_t steady = pcs_slow_ranks_count_steady(&c->slow);

    /* A layout settles the question, and a recording has its own. */
    if (!pcs_compare_is_measured(&c->job) || c->job.request->layout ||
        c->job.rules[0].scenario.replica_gpus > 1 ||
        (measured && measured->source == PCS_SOURCE_RECORDING))
        return 0;
    if (pcs_stages_find(steady > 0 ? c->times : repaired_s, c->first.log.ranks, c->first.log.steps,
                        &c->stages) < 0)
        return -1;
    const bool is_typical = stages->n > 0 && !stages->has_outlier &&
                            (stages->n <= FEW_STAGES || stages->heaviest == stages->n - 1);
    c->suspects_stages = pcs_slow_ranks_are_group(&c->slow) || (is_typical && steady > 0);
    return 0;
}

static double sum_waiting_s(const struct pcs_step_log *log)
{
    double sum_s = 0;

    for (const struct pcs_log_step *at = log->at; at < log->at + log->steps; at++)
        sum_s += at->load.slowest_s - at->load.mean_s;
    return sum_s;
}

/* The waiting that the repair leaves is divided among the other causes. */
static int find_causes(struct pcs_comparison *c, const double *repaired_s)
{
    const struct pcs_step_log *log = &c->first.log;
    const double all_s = sum_waiting_s(log);
    const double left =
        c->slow.n > 0 && all_s > 0 ? fmin(sum_waiting_s(&c->repaired) / all_s, 1) : 1;

    if (pcs_causes_split(repaired_s, log->ranks, log->steps, c->causes) < 0)
        return -1;
    for (int i = 0; i < PCS_CAUSES; i++)
        c->causes[i] *= left;
    c->causes[PCS_CAUSE_SLOW_RANKS] += 1 - left;
    return 0;
}

int pcs_compare_diagnose(struct pcs_comparison *c)
{
    const struct pcs_step_times times = times_of(&c->first.log);

    if (pcs_slow_ranks_find(&times, (size_t)pcs_compare_recorded_node(&c->job), &c->slow) < 0 ||
        (c->slow.n > 0 && pcs_compare_repair(c, &c->first.log) < 0))
        return -1;
    double *own_s = c->slow.n > 0 ? pcs_step_log_by_rank(&c->repaired) : NULL;
    const double *repaired_s = c->slow.n > 0 ? own_s : c->times;
    const int rc = repaired_s && find_stages(c, repaired_s) == 0 ? find_causes(c, repaired_s) : -1;
    free(own_s);
    return rc;
}
