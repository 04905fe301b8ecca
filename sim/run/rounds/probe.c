#include "sim/run/rounds/probe.h"

#include <errno.h>
#include <math.h>

#include "sim/machine/built_in.h"

struct observed_round {
    double last_call_s, first_return_s, mean_return_s, last_return_s;
};

/* One simulation. All ranks enter round 0 together, and compute before each later round. */
struct trial {
    const struct pcs_probe *probe;
    const struct pcs_exchange *exchange;
    int buckets, rounds_n;
    struct observed_round rounds[1 + PCS_PROBE_STEPS];
};

static enum pcoll_status reduce(const struct trial *t, struct pcoll_allreduce *const *buckets)
{
    struct pcoll_outcome outcome;
    enum pcoll_status status = PCOLL_OK;
    if (t->probe->buckets == 1)
        return pcoll_allreduce_call(buckets[0], NULL, NULL, &outcome);
    for (int i = 0; i < t->buckets && status == PCOLL_OK; i++)
        status = pcoll_allreduce_post(buckets[i], NULL);
    for (int i = 0; i < t->buckets && status == PCOLL_OK; i++)
        status = pcoll_allreduce_wait(buckets[i], NULL, &outcome);
    return status;
}

static enum pcoll_status run_round(struct trial *t, struct pcoll_host *host, int round,
                                   struct pcoll_allreduce *const *buckets)
{
    struct observed_round *seen = &t->rounds[round];
    if (round > 0)
        pcoll_host_charge(host, t->probe->compute_s[round - 1][pcoll_host_rank(host)]);
    seen->last_call_s = pcoll_host_now(host);
    const enum pcoll_status status = reduce(t, buckets);
    seen->last_return_s = pcoll_host_now(host);
    seen->first_return_s = fmin(seen->first_return_s, seen->last_return_s);
    seen->mean_return_s += seen->last_return_s / t->exchange->ranks;
    return status;
}

static void run_rank(void *trial, struct pcoll_host *host)
{
    struct trial *t = trial;
    /* The recurrence charges calls and copies itself. */
    struct pcoll_costs costs = t->exchange->costs;
    costs.call_s = costs.copy_in_s_per_byte = costs.copy_out_s_per_byte = 0;
    const struct pcoll_spec *of_job = &t->exchange->spec;
    const struct pcoll_spec spec = {.core = {.waits_for_all = true,
                                             .max_staleness = PCOLL_UNBOUNDED,
                                             .steps = (uint32_t)t->rounds_n},
                                    .schedule = of_job->schedule,
                                    .table = of_job->table,
                                    .node_ranks = of_job->node_ranks,
                                    .count = of_job->count,
                                    .type = of_job->type,
                                    .in_turn = of_job->in_turn,
                                    .posted = t->probe->buckets > 1,
                                    .phantom = true};
    struct pcoll_allreduce *buckets[PCS_PROBE_BUCKETS] = {NULL};
    struct pcoll_engine *engine;
    enum pcoll_status status = pcoll_engine_create(host, &costs, &engine);
    for (int i = 0; i < t->buckets && status == PCOLL_OK; i++)
        status = pcoll_engine_add(engine, &spec, &buckets[i]);
    if (status == PCOLL_OK)
        status = pcoll_engine_start(engine);
    for (int round = 0; round < t->rounds_n && status == PCOLL_OK; round++)
        status = run_round(t, host, round, buckets);
    if (status == PCOLL_OK)
        status = pcoll_engine_finish(engine);
    if (status != PCOLL_OK)
        pcoll_host_abort(host, pcoll_status_text(status));
}

static enum pcs_status run_trial(struct trial *t, struct pcs_error *error)
{
    const struct pcs_built_in machine = {.ranks = t->exchange->ranks,
                                         .network = t->exchange->network,
                                         .places = t->exchange->places,
                                         .body = run_rank,
                                         .argument = t,
                                         .may_share_stack = true,
                                         .stop = t->probe->stop};
    for (int round = 0; round < t->rounds_n; round++)
        t->rounds[round].first_return_s = INFINITY;
    char why[sizeof error->text];
    if (pcs_built_in_run(&machine, why, sizeof why) == 0)
        return PCS_OK;
    pcs_error_set(error, "%s", why);
    pcs_error_blame(error, errno);
    return PCS_FAILED;
}

static double duration_s(const struct observed_round *round)
{
    return fmax(round->mean_return_s - round->last_call_s, 0);
}

static struct pcs_durations summarize(const struct trial *t)
{
    const struct observed_round *together = &t->rounds[0];
    struct pcs_durations d = {.together_s = duration_s(together),
                              .queued_s = duration_s(together),
                              .low_s = INFINITY,
                              .spread_s = together->last_return_s - together->first_return_s};
    for (int i = 0; i < t->rounds_n; i++) {
        const struct observed_round *round = &t->rounds[i];
        if (i > 0)
            d.last_s += duration_s(round) / t->probe->steps;
        d.low_s = fmin(d.low_s, round->first_return_s - round->last_call_s);
        d.high_s = fmax(d.high_s, round->last_return_s - round->last_call_s);
    }
    return d;
}

enum pcs_status pcs_probe_measure(const struct pcs_probe *probe,
                                  const struct pcs_exchange *exchange,
                                  struct pcs_durations *durations, struct pcs_error *error)
{
    struct trial alone = {
        .probe = probe, .exchange = exchange, .buckets = 1, .rounds_n = 1 + probe->steps};
    if (run_trial(&alone, error) != PCS_OK)
        return PCS_FAILED;
    *durations = summarize(&alone);
    return PCS_OK;
}

enum pcs_status pcs_probe_measure_queue(const struct pcs_probe *probe,
                                        const struct pcs_exchange *exchange, double *share,
                                        struct pcs_error *error)
{
    const int n = probe->buckets < PCS_PROBE_BUCKETS ? probe->buckets : PCS_PROBE_BUCKETS;
    struct trial alone = {.probe = probe, .exchange = exchange, .buckets = 1, .rounds_n = 1};
    struct trial queue = {.probe = probe, .exchange = exchange, .buckets = n, .rounds_n = 1};
    if (run_trial(&alone, error) != PCS_OK || run_trial(&queue, error) != PCS_OK)
        return PCS_FAILED;
    const double alone_s = duration_s(&alone.rounds[0]);
    *share = alone_s > 0 ? fmax(duration_s(&queue.rounds[0]) / alone_s - 1, 0) / (n - 1) : 1;
    return PCS_OK;
}
