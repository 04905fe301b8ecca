#include "sim/run/rounds/probed_job.h"

#include <math.h>
#include <stdlib.h>

#include "sim/run/rank/mapping.h"
#include "sim/run/rounds/probe.h"
#include "sim/run/rounds/rounds.h"

struct pcs_probed_job pcs_probed_job_make(const struct pcs_scenario *scenario)
{
    struct pcs_probed_job job = {.scenario = pcs_scaled_scenario(scenario)};
    const struct pcs_scenario *s = &job.scenario;
    job.network = pcs_network_create(&s->platform, s->ranks);
    if (job.network)
        job.places = pcs_placement_places(&s->platform, s->placement, s->ranks);
    return job;
}

void pcs_probed_job_fini(struct pcs_probed_job *job)
{
    pcs_network_destroy(job->network);
    free(job->places);
}

int pcs_rounds_probe_ranks_max(const struct pcs_scenario *scenario)
{
    return scenario->ranks < PCS_PROBE_CONGESTED_RANKS ? scenario->ranks
                                                       : PCS_PROBE_CONGESTED_RANKS;
}

struct pcs_exchange pcs_probed_job_exchange(const struct pcs_probed_job *job, int bucket)
{
    const struct pcs_scenario *s = &job->scenario;
    struct pcs_exchange exchange = {.network = job->network,
                                    .places = job->places,
                                    .ranks = s->ranks,
                                    .spec = pcs_map_collective(s, bucket),
                                    .costs = pcs_map_costs(s)};
    exchange.spec.in_turn = pcs_buckets_take_turns(s);
    return exchange;
}

double pcs_rounds_allreduce_s(const struct pcs_scenario *scenario)
{
    if (scenario->platform.model == PCS_PLATFORM_FILE)
        return NAN;
    [[gnu::cleanup(pcs_probed_job_fini)]] struct pcs_probed_job job = pcs_probed_job_make(scenario);
    job.scenario.collective.buckets = 1;
    job.scenario.collective.bucket_bytes = 0;
    job.scenario.collective.table = NULL;
    const struct pcs_exchange exchange = pcs_probed_job_exchange(&job, 0);
    struct pcs_walk walk;
    const bool is_known = job.places && pcs_exchange_walk(&exchange, &walk);
    return is_known ? walk.total_s : (double)NAN;
}
