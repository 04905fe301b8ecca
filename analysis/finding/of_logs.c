/*
 * The caveats on how far measured times stand for the job that `compare` simulates.
 */
#include <math.h>

#include "analysis/finding/conditions.h"

/* With N measured times, stalls that hit 3 P / N of the steps of P ranks can go unseen. This many
 * times per simulated rank keep that share at a tenth. */
#define TIMES_PER_RANK 30.0
/* The baseline may differ from the measured step by this share. */
#define STEP_TOLERANCE 0.1

static const char *plural(int n)
{
    return n == 1 ? "" : "s";
}

/* Drawn times are not simulated again without the step, so their other answer is empty. */
enum pcs_caveat_weight pcs_check_one_step(const struct pcs_evidence *e, struct pcs_string *out)
{
    const struct pcs_log_signs *log = &e->log;

    if (!log->answer_without)
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out, "Step %u of %u holds %.0f %% of all waiting.", log->worst_step + 1,
                   log->steps, 100 * log->worst_share);
    if (*log->answer_without)
        pcs_caveat_say(out, " Without it the answer is: %s.", log->answer_without);
    else
        pcs_caveat_say(out, " If it is an exception, remove it from the workload; if it is a rare "
                            "event, give more --seeds.");
    return PCS_CAVEAT_DECISIVE;
}

enum pcs_caveat_weight pcs_check_pipeline_stages(const struct pcs_evidence *e,
                                                 struct pcs_string *out)
{
    if (!e->log.stages_layout)
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "The times look like pipeline stages. If they are, these figures do not apply: "
                   "add an option such as --layout %s --micro-batches M. If not, add --layout "
                   "dp=%d.",
                   e->log.stages_layout, e->log.flat_ranks);
    return PCS_CAVEAT_DECISIVE;
}

enum pcs_caveat_weight pcs_check_partial_replicas(const struct pcs_evidence *e,
                                                  struct pcs_string *out)
{
    if (e->log.uncovered_replica_ranks < 2)
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "The profiles show replicas of %d ranks, but do not cover whole replicas. Each "
                   "rank is taken as a replica, which overstates the gain.",
                   e->log.uncovered_replica_ranks);
    return PCS_CAVEAT_DECISIVE;
}

enum pcs_caveat_weight pcs_check_other_network(const struct pcs_evidence *e, struct pcs_string *out)
{
    const struct pcs_log_signs *log = &e->log;

    if (!(log->real_step_s > 0 &&
          fabs(log->simulated_step_s / log->real_step_s - 1) > STEP_TOLERANCE))
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "A real step took %.3g s, but a simulated one takes %.3g s. Your network "
                   "probably differs from %s; describe it with --platform.",
                   log->real_step_s, log->simulated_step_s, log->platform);
    if (log->has_free_copies && log->simulated_step_s > log->real_step_s)
        pcs_caveat_say(out, " Even on the same network the steps differ, because libpcoll's copies "
                            "and additions took no time under SMPI, but are charged here.");
    return PCS_CAVEAT_DECISIVE;
}

enum pcs_caveat_weight pcs_check_small_sample(const struct pcs_evidence *e, struct pcs_string *out)
{
    const struct pcs_log_signs *log = &e->log;
    const double needed = log->ranks > 0 ? ceil(TIMES_PER_RANK * log->job_ranks / log->ranks) : 0;

    if (log->steps >= needed)
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "The sample is too small for %d %ss: it can miss rare stalls. Measure at least "
                   "%.0f steps of %d %s%s, not %u.",
                   log->job_ranks, log->unit, needed, log->ranks, log->unit, plural(log->ranks),
                   log->steps);
    return PCS_CAVEAT_DECISIVE;
}

enum pcs_caveat_weight pcs_check_few_ranks(const struct pcs_evidence *e, struct pcs_string *out)
{
    const struct pcs_log_signs *log = &e->log;

    if (log->job_ranks == log->ranks || log->ranks >= log->ranks_for_copies)
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "With %d measured %s%s, slow steps of the whole job cannot be told from "
                   "stragglers reliably. Measure at least %d.",
                   log->ranks, log->unit, plural(log->ranks), log->ranks_for_copies);
    return PCS_CAVEAT_DECISIVE;
}

enum pcs_caveat_weight pcs_check_few_nodes(const struct pcs_evidence *e, struct pcs_string *out)
{
    const struct pcs_log_signs *log = &e->log;

    if (log->few_nodes == 0)
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "With %d measured node%s, a stall of one node cannot be told from one of the "
                   "whole job. Measure at least %d nodes.",
                   log->few_nodes, plural(log->few_nodes), log->nodes_for_copies);
    if (!log->answer_with_node_stalls)
        return PCS_CAVEAT_MINOR;
    pcs_caveat_say(out, " If each node stalls on its own, the answer is: %s.",
                   log->answer_with_node_stalls);
    return PCS_CAVEAT_DECISIVE;
}

enum pcs_caveat_weight pcs_check_copied_slow_ranks(const struct pcs_evidence *e,
                                                   struct pcs_string *out)
{
    const struct pcs_log_signs *log = &e->log;

    if (log->job_ranks == log->ranks || log->slow_ranks == 0)
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "The slow %ss are copied too: %d in every %d. The log cannot tell "
                   "whether a larger job has as many.",
                   log->unit, log->slow_ranks, log->ranks);
    return PCS_CAVEAT_DECISIVE;
}

static void say_ddp_settings(const struct pcs_log_signs *log, struct pcs_string *out)
{
    if (!log->broadcasts_buffers && !log->finds_unused_parameters)
        return;
    pcs_caveat_say(out, " Give DDP %s%s%s, and record again before you replay or attach a rule.",
                   log->broadcasts_buffers ? "broadcast_buffers=False" : "",
                   log->broadcasts_buffers && log->finds_unused_parameters ? " and " : "",
                   log->finds_unused_parameters ? "find_unused_parameters=False" : "");
    if (log->broadcasts_buffers)
        pcs_caveat_say(out, " Share the buffers before each evaluation then, or the replicas can "
                            "diverge; see docs/training/pytorch.md.");
}

enum pcs_caveat_weight pcs_check_loop_collectives(const struct pcs_evidence *e,
                                                  struct pcs_string *out)
{
    const struct pcs_log_signs *log = &e->log;
    const bool is_one = log->collective_sites_n <= 1;

    if (!log->collective_sites)
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "All %ss wait for each other in %s of the loop: %s. The figures include that.",
                   log->unit, is_one ? "a collective" : "collectives", log->collective_sites);
    if (!log->after_removal) {
        pcs_caveat_say(out, " Removing %s would gain little.", is_one ? "it" : "them");
        return PCS_CAVEAT_MINOR;
    }
    pcs_caveat_say(out, " Without %s, %s.", is_one ? "it" : "them", log->after_removal);
    say_ddp_settings(log, out);
    return PCS_CAVEAT_DECISIVE;
}
