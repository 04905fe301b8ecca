#include "sim/run/rank/rehearsal.h"

#include <errno.h>
#include <stdlib.h>

#include "workloads/distribution.h"

static enum pcs_status fail_for_memory(struct pcs_error *error)
{
    pcs_error_memory(error, NULL);
    return PCS_FAILED;
}

/* The platform has a seed of its own, so the hosts and links stay those of the run. */
static struct pcs_scenario one_even_round(struct pcs_scenario s, double work_s)
{
    s.steps = pcs_round_steps(&s.collective);
    s.warmup = 0;
    s.seed = ~s.seed;
    s.barrier_steps = (struct pcs_step_list){};
    s.collective.policy = nullptr;
    s.compute = (struct pcs_delay_spec){.distribution = &pcs_constant, .parameters = {work_s}};
    s.delay = (struct pcs_delay_spec){.distribution = &pcs_constant};
    s.compute_parts = 0;
    s.compute_limit_s = 0;
    return s;
}

enum pcs_status pcs_rehearsal_prepare(struct pcs_simulation *simulation, struct pcs_error *error)
{
    const atomic_bool *stop = simulation->recorder->stop;
    struct pcs_rehearsal *r = simulation->rehearsal = calloc(1, sizeof *r);

    if (r)
        r->search = pcs_limit_search_create(&simulation->scaled, simulation->slowdowns, stop);
    if (!r || !r->search)
        return stop && *stop ? PCS_FAIL(error, "stopped") : fail_for_memory(error);
    r->scenario = one_even_round(*simulation->scenario, pcs_limit_search_work_s(r->search));
    r->recorder.stop = stop;
    const enum pcs_status status = pcs_simulation_create(
        &r->scenario, &r->recorder, simulation->own_allreduce, &r->simulation, error);
    for (int rank = 0; status == PCS_OK && rank < r->scenario.ranks; rank++)
        r->simulation->slowdowns[rank] = 1; /* The search has counted them. */
    return status;
}

enum pcs_status pcs_rehearsal_conclude(struct pcs_simulation *simulation, struct pcs_error *error)
{
    struct pcs_rehearsal *r = simulation->rehearsal;
    /* A step that takes no time at all has NAN, which fmax() passes over. */
    const double overhead_s =
        fmax(pcs_job_step_s(&r->recorder.figures) - pcs_limit_search_work_s(r->search), 0);

    simulation->limit = pcs_compute_limit_create(simulation->scenario,
                                                 pcs_limit_search_best_s(r->search, overhead_s));
    simulation->rehearsal = nullptr;
    pcs_rehearsal_destroy(r);
    return simulation->limit ? PCS_OK : fail_for_memory(error);
}

void pcs_rehearsal_destroy(struct pcs_rehearsal *rehearsal)
{
    if (!rehearsal)
        return;
    pcs_simulation_destroy(rehearsal->simulation);
    free(rehearsal->search);
    free(rehearsal);
}
