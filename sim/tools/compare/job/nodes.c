#include "sim/tools/compare/job/nodes.h"

#include <sys/param.h>

#include "workloads/distribution.h"

int pcs_compare_recorded_node(const struct pcs_compare_job *job)
{
    const struct pcs_import_result *measured = job->request->measured;

    if (!measured || measured->hosts == 0 || measured->table->ranks != measured->job_ranks ||
        measured->job_ranks % measured->hosts != 0)
        return 0;
    return MAX(measured->job_ranks / measured->hosts / pcs_job_layout_members(&job->layout), 1);
}

/* @return the fewest ranks of any trace in @p spec that has aligned copies, or else @p ranks */
static int count_traced(const struct pcs_delay_spec *spec, int ranks)
{
    if (spec->copies == PCS_COPIES_ALIGNED && pcs_trace_is_extended(spec, ranks))
        ranks = pcs_trace_ranks(spec);
    for (int i = 0; i < spec->of_n; i++) {
        const int selected = pcs_delay_inner_ranks(spec, ranks);
        const int traced = count_traced(&spec->of[i], selected);
        ranks = traced < selected ? traced : ranks;
    }
    return ranks;
}

static int count_measured_replicas(const struct pcs_compare_job *job)
{
    const struct pcs_scenario *source = &job->source;

    if (pcs_compare_is_measured(job))
        return pcs_compare_own_replicas(job);
    const int drawn = source->ranks * pcs_drawn_gpus(source);
    const int traced = count_traced(&source->delay, count_traced(&source->compute, drawn));
    return (int)howmany((long long)traced * job->replicas, drawn);
}

int pcs_compare_few_nodes(const struct pcs_compare_job *job)
{
    const int recorded = pcs_compare_recorded_node(job);
    const int node =
        recorded > 0 ? recorded : MAX(pcs_replica_platform(&job->sync).ranks_per_node, 1);
    const int nodes = howmany(count_measured_replicas(job), node);

    return nodes < PCS_COMPARE_NODES_MIN && job->replicas > nodes * node ? nodes : 0;
}
