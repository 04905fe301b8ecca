/*
 * How the measured replicas of a job lie on nodes.
 */
#include <sys/param.h>

#include "sim/base/yaml/yaml.h"
#include "sim/kinds/host_costs.h"
#include "sim/tools/compare/job/job.h"
#include "workloads/distribution.h"

int pcs_compare_recorded_node(const struct pcs_compare_job *job)
{
    const struct pcs_import_result *measured = job->import;

    if (measured->hosts == 0 || measured->table->ranks != measured->job_ranks ||
        measured->job_ranks % measured->hosts != 0)
        return 0;
    return MAX(measured->job_ranks / measured->hosts / pcs_job_layout_members(&job->layout), 1);
}

/* A shipped GPU cluster fills its nodes, which only NCCL on several hosts shows to be wrong. */
static bool leaves_nodes_open(const struct pcs_compare_job *job)
{
    const struct pcs_compare_request *request = job->request;
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_error ignored;

    if (job->sync.platform.ranks_per_node == 0)
        return job->sync.platform.model != PCS_PLATFORM_FILE;
    const struct pcs_node *stated =
        pcs_document_parse(&document, "", request->platform ? request->platform : "{}", &ignored);
    return job->sync.has_named_preset && request->measured->uses_nccl &&
           request->measured->hosts > 1 && stated && !pcs_node_at(stated, "ranks_per_node");
}

/* Under SMPI, a recording states its costs. If they were timed, one rank ran at a time. */
static void keep_recorded_costs(struct pcs_compare_job *job)
{
    const struct pcs_recorded_program *program = &job->import->program;

    for (enum pcs_host_cost cost = 0; cost < PCS_HOST_SCAN; cost++) {
        double ps = cost == PCS_HOST_REDUCE ? program->sum_ps_per_byte : program->copy_ps_per_byte;
        if (program->simulates_computation && program->has_host_speed)
            ps = 1e12 * pcs_host_cost_s(cost, 1, 0);
        if (ps > 0)
            pcs_words_add(&job->settings, "%s=%.0fps", pcs_host_cost_key(cost), ps);
    }
}

int pcs_compare_keep_recorded_hosts(struct pcs_compare_job *job, struct pcs_error *error)
{
    const struct pcs_import_result *measured = job->import;
    const struct pcs_platform_spec *platform = &job->sync.platform;
    const bool has_gpus = platform->model == PCS_PLATFORM_GPUS;

    if (measured->hosts == 0)
        return 0;
    /* With --layout, a recorded rank may stand for several GPUs. */
    const int host = howmany(measured->job_ranks, measured->hosts) * job->sync.replica_gpus /
                     pcs_job_layout_members(&job->layout);
    const int stated = MAX(platform->ranks_per_node, 1);
    const int node = !leaves_nodes_open(job) ? stated : has_gpus ? MIN(host, platform->gpus) : host;
    if (node != stated) {
        job->host_ranks = node;
        pcs_words_add(&job->settings, "platform.ranks_per_node=%d", node);
    }
    if (!has_gpus && MIN(node, job->replicas * job->sync.replica_gpus) == host)
        keep_recorded_costs(job);
    pcs_scenario_fini(&job->sync);
    return pcs_compare_load(job, &job->sync, error);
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
