/*
 * What it takes to run a simulated rule in a real job: its settings, memory, backend and code.
 */
#include "sim/tools/compare/job/job.h"

#include <string.h>

#include "sim/kinds/rules/spelling.h"

/* pcoll_torch warns of a larger queue. */
#define QUEUE_BYTES_MAX 0x1p32
/* Besides its queue, a rank holds late gradients and spare buffers. */
#define WORKING_COPIES 3

/* @return the ranks among which pcoll_torch finds the gradient of a replica divided */
static int count_shards(const struct pcs_compare_job *job)
{
    return pcs_compare_is_recorded_hsdp(job) ? job->layout.sizes[PCS_AXIS_SHARD] : 1;
}

/* pcoll_torch works on DDP, whose replicas are single GPUs, and on the hybrid sharding of FSDP2. It
 * cannot run the algorithm of a table. */
static bool suits_attach(const struct pcs_compare_job *job, const struct pcs_scenario *s)
{
    return s->replica_gpus <= count_shards(job) && !job->import->has_subgroups &&
           !s->collective.schedule_file;
}

bool pcs_compare_needs_attach(const struct pcs_compare_job *job)
{
    return job->import->has_trainer || pcs_compare_is_recorded_hsdp(job);
}

static bool needs_averager(const struct pcs_collective_spec *c)
{
    return c->levels.n > 0 || (c->kind == PCS_KIND_LOCAL_SGD && c->average == PCS_AVERAGE_WEIGHTS);
}

static bool parse(const struct pcs_compare_job *job, int number, struct pcs_rule *parsed)
{
    const struct pcs_compare_rule *rule = &job->rules[number];
    char why[PCS_RULE_MESSAGE_SIZE];

    if (!suits_attach(job, &rule->scenario))
        return false;
    return job->import->is_mpi
               ? pcs_rule_parse_for_library(rule->name, rule->scenario.ranks, parsed, why) == 0
               : pcs_rule_parse(rule->name, rule->scenario.ranks, parsed, why) == 0;
}

bool pcs_compare_is_attachable(const struct pcs_compare_job *job, int rule)
{
    struct pcs_rule parsed;

    return parse(job, rule, &parsed);
}

bool pcs_compare_is_configurable(const struct pcs_compare_job *job, int rule)
{
    return rule > 0 && !job->rules[rule].is_named && job->rules[rule].plain == 0 &&
           pcs_compare_is_attachable(job, rule);
}

double pcs_compare_rank_bytes(const struct pcs_compare_job *job)
{
    return (double)job->gradient_bytes / count_shards(job);
}

bool pcs_compare_needs_bound(const struct pcs_compare_job *job)
{
    return (PCS_RULE_SYNC_PERIOD - 1) * pcs_compare_rank_bytes(job) > QUEUE_BYTES_MAX;
}

bool pcs_compare_lacks_overlap(const struct pcs_compare_job *job)
{
    const struct pcs_compare_request *request = job->request;

    return !pcs_compare_overlaps(&job->rules[0].scenario) &&
           (request->no_overlap || request->buckets > 0 || request->path);
}

bool pcs_compare_knows_stalls(const struct pcs_compare_job *job)
{
    return job->measured.backward_shares || (job->request->path && !pcs_compare_is_measured(job));
}

double pcs_compare_memory_bytes(const struct pcs_compare_job *job, uint32_t lag)
{
    const int shard_copies = pcs_compare_is_recorded_hsdp(job); /* DDP has its buckets anyway. */

    return ((double)lag + WORKING_COPIES + shard_copies) * pcs_compare_rank_bytes(job);
}

/* ---- code ------------------------------------------------------------------------------------ */

static void put_attach(const struct pcs_compare_job *job, const char *name, bool needs_nccl,
                       struct pcs_string *out)
{
    const bool adds_holding = pcs_compare_lacks_overlap(job) && !strstr(name, " overlap=");
    const char *backend = needs_nccl               ? ", backend=\"nccl\""
                          : job->import->uses_nccl ? ", backend=\"gloo\""
                                                   : "";

    pcs_string_add(out, "pcoll_torch.attach(%s, \"%s%s\"%s)",
                   job->import->has_trainer ? "trainer" : "model", name,
                   adds_holding ? " overlap=false" : "", backend);
}

/* The averager alone would leave DDP's allreduce of the gradients in place. */
static void put_weight_averaging(const struct pcs_scenario *s, struct pcs_string *out)
{
    const struct pcs_levels *levels = &s->collective.levels;

    pcs_string_add(out, "from torch.distributed.optim import PostLocalSGDOptimizer\n");
    if (levels->n == 0) {
        pcs_string_add(out,
                       "from torch.distributed.algorithms.model_averaging import averagers\n"
                       "averager = averagers.PeriodicModelAverager(period=%u, warmup_steps=0)\n",
                       pcs_round_steps(&s->collective));
    } else {
        pcs_string_add(
            out,
            "from collections import OrderedDict\n"
            "from torch.distributed.algorithms.model_averaging.hierarchical_model_averager \\\n"
            "    import HierarchicalModelAverager\n"
            "averager = HierarchicalModelAverager(period_group_size_dict=OrderedDict([");
        for (int i = 0; i < levels->n; i++)
            pcs_string_add(out, "%s(%u, %d)", i > 0 ? ", " : "", levels->at[i].period,
                           pcs_group_size(s, levels->at[i].period - 1));
        pcs_string_add(out, "]), warmup_steps=0)\n");
    }
    pcs_string_add(out, "optimizer = PostLocalSGDOptimizer(optimizer, averager)\n"
                        "model.require_backward_grad_sync = False");
}

void pcs_compare_write_code(const struct pcs_compare_job *job, int rule, bool needs_nccl,
                            struct pcs_answer_rule *row)
{
    const struct pcs_scenario *s = &job->rules[rule].scenario;
    const bool averages = needs_averager(&s->collective);
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string code = {};
    struct pcs_rule parsed;

    /* The code for PyTorch's averagers replaces the optimizer of a plain loop over DDP. */
    if (averages && suits_attach(job, s) && !pcs_compare_needs_attach(job) &&
        !job->import->is_mpi) {
        put_weight_averaging(s, &code);
    } else if (!averages && parse(job, rule, &parsed)) {
        struct pcoll_core_settings core;
        (void)pcs_rule_to_core(&parsed, s->ranks, &core);
        if (job->import->is_mpi)
            pcs_string_add(&code, "struct pcoll_options options = {.rule = \"%s\"};",
                           job->rules[rule].name);
        else
            put_attach(job, job->rules[rule].name, needs_nccl, &code);
        row->memory_bytes = pcs_compare_memory_bytes(job, pcs_rule_max_lag(&core, s->ranks));
    }
    /* There is room for the longest name of a rule. */
    snprintf(row->code, sizeof row->code, "%s", pcs_string_text(&code));
}

const char *pcs_compare_name_runner(const struct pcs_compare_job *job, int rule)
{
    const struct pcs_scenario *s = &job->rules[rule].scenario;
    const struct pcs_collective_spec *c = &s->collective;
    const bool suits_libpcoll = pcs_kind_row(c->kind)->carrier == PCS_CARRIER_ENGINE &&
                                pcs_round_steps(c) == 1 && !c->schedule_file &&
                                s->compute_limit_s == 0 && s->sparse.partial == PCS_SPARSITY_NONE;

    if (job->import->is_mpi)
        return suits_libpcoll ? "options.rule cannot spell this rule; set the other members of "
                                "struct pcoll_options instead."
                              : "libpcoll does not run this rule; pcollsim only simulates it.";
    if (job->import->has_subgroups)
        return "There is no line to add: pcoll_torch refuses DDP on a subgroup and "
               "tensor parallelism, so this job cannot get the gain with it.";
    if (needs_averager(c) && pcs_compare_needs_attach(job))
        return "There is no code to add: PyTorch's model averagers need a plain loop over DDP, "
               "without a trainer and without sharding.";
    return suits_libpcoll
               ? "No PyTorch code runs this rule, but libpcoll can, in a program with MPI."
               : "No PyTorch code or library runs this rule; pcollsim only simulates it.";
}
