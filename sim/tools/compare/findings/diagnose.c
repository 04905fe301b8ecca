/*
 * What the compute times show without any simulation: slow ranks, pipeline stages, and the causes
 * of the waiting.
 */
#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"
#include "sim/tools/compare/comparison.h"
#include "workloads/table.h"

/* With more groups than this, a slow one that is not the last is more likely a slow node. */
#define FEW_STAGES 4
/* The causes in a larger job are found in about this many of its compute times. */
#define COPIED_TIMES (1U << 21)

static struct pcs_step_times times_of(const struct pcs_step_log *log)
{
    return (struct pcs_step_times){log->times_s, (size_t)log->ranks, log->steps};
}

void pcs_compare_repair(struct pcs_comparison *c, const struct pcs_step_log *log)
{
    struct pcs_step_times times = times_of(log);

    pcs_step_log_fini(&c->repaired);
    if (c->keeps_delays)
        times.at = log->undelayed_s;
    double *repaired_s = pcs_slow_ranks_repair(&c->slow, &times);
    for (size_t i = 0; c->keeps_delays && i < times.ranks * times.steps; i++)
        repaired_s[i] = log->times_s[i] - (times.at[i] - repaired_s[i]);
    pcs_step_log_init_repaired(&c->repaired, log, repaired_s);
    if (pcs_compare_replays(&c->job))
        pcs_step_log_find_pauses(&c->repaired);
    pcs_step_log_add_copies(&c->repaired, log->job_ranks);
}

/* The drawn delays of slow ranks stay if a repair of their work leaves no rank slow. */
static void repair_first(struct pcs_comparison *c)
{
    [[gnu::cleanup(pcs_slow_ranks_fini)]] struct pcs_slow_ranks left = {};

    c->keeps_delays = c->first.log.undelayed_s;
    pcs_compare_repair(c, &c->first.log);
    if (!c->keeps_delays)
        return;
    const struct pcs_step_times times = times_of(&c->repaired);
    pcs_slow_ranks_find(&times, 0, &left);
    c->keeps_delays = left.n == 0;
    if (!c->keeps_delays)
        pcs_compare_repair(c, &c->first.log);
}

/* A stage is heavy in every step, so ranks that are slow only at times are looked at as repaired.
 */
static void find_stages(struct pcs_comparison *c, const double *repaired_s)
{
    const struct pcs_stages *stages = &c->stages;
    const size_t steady = pcs_slow_ranks_count_steady(&c->slow);

    /* A layout settles the question, and a recording has its own. */
    if (!pcs_compare_is_measured(&c->job) || c->job.request->layout ||
        c->job.rules[0].scenario.replica_gpus > 1 || c->job.import->source == PCS_SOURCE_RECORDING)
        return;
    if (c->job.slowdowns) { /* A slow host is no stage, so only the log itself can show any. */
        pcs_stages_find(c->job.measured.work_s, pcs_compare_own_replicas(&c->job),
                        c->job.measured.steps, &c->stages);
        return;
    }
    pcs_stages_find(steady > 0 ? c->times : repaired_s, c->first.log.ranks, c->first.log.steps,
                    &c->stages);
    const bool is_typical = stages->n > 0 && !stages->has_outlier &&
                            (stages->n <= FEW_STAGES || stages->heaviest == stages->n - 1);
    c->answer.suspects_stages = pcs_slow_ranks_are_group(&c->slow) || (is_typical && steady > 0);
}

/* Pauses matter more in a larger job, so its causes are found in a sample of its own steps. */
static void split_copies(const struct pcs_sequence *sequence, double shares[PCS_CAUSES])
{
    const size_t ranks = (size_t)sequence->log->job_ranks;
    const uint32_t steps = (uint32_t)MIN(sequence->steps, howmany(COPIED_TIMES, ranks));
    [[gnu::cleanup(pcs_free)]] double *by_step = PCS_NEW(double, ((size_t)steps * ranks));

    for (uint64_t i = 0; i < steps; i++)
        pcs_sequence_times(sequence, (uint32_t)(i * sequence->steps / steps), &by_step[i * ranks],
                           NULL);
    [[gnu::cleanup(pcs_free)]] double *by_rank =
        pcs_or_exit(pcs_times_transpose(by_step, steps, ranks));
    pcs_causes_split(by_rank, (int)ranks, steps, shares);
}

/* The waiting that the repair leaves is divided among the other causes. */
static void find_causes(struct pcs_comparison *c, const double *repaired_s)
{
    const struct pcs_step_log *log = c->slow.n > 0 ? &c->repaired : &c->first.log;
    const double all_s = c->first.sequence.mean.slowest_s - c->first.sequence.mean.mean_s;
    [[gnu::cleanup(pcs_sequence_fini)]] struct pcs_sequence healthy = {};

    pcs_sequence_init(&healthy, log, &c->first.spec);
    const double left =
        all_s > 0 ? fmin((healthy.mean.slowest_s - healthy.mean.mean_s) / all_s, 1) : 1;
    if (log->job_ranks > log->ranks)
        split_copies(&healthy, c->answer.causes);
    else
        pcs_causes_split(repaired_s, log->ranks, log->steps, c->answer.causes);
    for (int i = 0; i < PCS_CAUSES; i++)
        c->answer.causes[i] *= left;
    c->answer.causes[PCS_CAUSE_SLOW_RANKS] += 1 - left;
}

/* Slow hosts that the log does not hold need no search, and the repaired job simply lacks them. */
static void add_slow_hosts(struct pcs_comparison *c)
{
    const struct pcs_step_log *log = &c->first.log;
    int slow_n = 0;

    for (int r = 0; log->slowdowns && r < log->job_ranks; r++)
        slow_n += log->slowdowns[r] > 1 + PCS_REPAIR_GAIN_MIN;
    if (slow_n == 0 || 2 * slow_n > log->job_ranks) {
        c->repaired.slowdowns = log->slowdowns;
        return;
    }
    if (c->slow.n == 0)
        repair_first(c);
    pcs_slow_ranks_add(&c->slow, log->slowdowns, (size_t)log->job_ranks,
                       c->first.sequence.mean.mean_s * log->steps);
}

void pcs_compare_diagnose(struct pcs_comparison *c)
{
    const struct pcs_step_times times = times_of(&c->first.log);

    pcs_slow_ranks_find(&times, (size_t)pcs_compare_recorded_node(&c->job), &c->slow);
    if (c->slow.n > 0)
        repair_first(c);
    add_slow_hosts(c);
    [[gnu::cleanup(pcs_free)]] double *own_s =
        c->slow.n > 0 ? pcs_step_log_by_rank(&c->repaired) : NULL;
    const double *repaired_s = c->slow.n > 0 ? own_s : c->times;
    find_stages(c, repaired_s);
    find_causes(c, repaired_s);
}
