/*
 * The step loop of a compact rank, as stages. It makes the calls that sim/run/rank makes for such a
 * job, in the same order, so change that order in both.
 */
#include "sim/pcoll/net/costs.h"
#include "sim/run/compact/ranks.h"

#define pcoll_runner_spend pcs_compact_spend

static bool end_step(struct pcoll_runner *r)
{
    const struct pcs_simulation *sim = pcs_compact_actor(r)->all->simulation;
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    pcs_collective_note_return(&rest->collective, rest->step, 0, &rest->collective.returned);
    pcs_step_end(sim, rest->schedule.rank, &rest->record, rest->step, rest->step + 1);
    if (++rest->step < sim->scaled.steps)
        PCOLL_THEN(pcs_compact_step);
    if (!sim->scaled.collective.flush)
        PCOLL_THEN(pcs_compact_finish);
    rest->after_call = pcs_compact_finish;
    PCOLL_THEN(pcs_compact_wait);
}

static bool await_answer(struct pcoll_runner *r)
{
    pcs_compact_rest(r)->after_call = end_step;
    PCOLL_THEN(pcs_compact_wait);
}

/* pipe-sgd copies in, collects the previous sum, posts, and copies out. */
static bool copy_out(struct pcoll_runner *r)
{
    const struct pcs_compact *all = pcs_compact_actor(r)->all;
    PCOLL_AFTER(pcoll_collect_s(&all->own_costs, all->bytes), end_step);
}

static bool post(struct pcoll_runner *r)
{
    pcs_compact_rest(r)->after_call = copy_out;
    PCOLL_THEN(pcs_compact_call);
}

static bool arrive(struct pcoll_runner *r)
{
    const struct pcs_compact *all = pcs_compact_actor(r)->all;
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    pcs_collective_note_arrival(&rest->collective, rest->step, 0,
                                pcoll_host_now(all->host) - rest->begin_s);
    r->may_drive = !all->spec.posted;
    rest->after_call = all->spec.posted ? post : await_answer;
    if (all->spec.posted)
        PCOLL_AFTER(pcoll_copy_in_s(&all->own_costs, all->bytes), pcs_compact_wait);
    PCOLL_THEN(pcs_compact_call);
}

bool pcs_compact_step(struct pcoll_runner *r)
{
    struct pcs_compact *all = pcs_compact_actor(r)->all;
    struct pcs_compact_rest *rest = pcs_compact_rest(r);
    rest->begin_s = pcoll_host_now(all->host);
    const struct pcs_step_work work = pcs_work_next(rest->work, rest->step, rest->begin_s);
    const double end_s = rest->begin_s + work.work_s + work.delay_s;
    pcs_compact_check(all, pcs_step_check_clock(&all->simulation->scaled, end_s));
    PCOLL_AFTER(work.work_s + work.delay_s, arrive);
}
