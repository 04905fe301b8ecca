/*
 * The life of compact ranks. They all run inside the only rank of a built-in machine, which lends
 * them its clock and its network, and reports their failures.
 */
#include <errno.h>
#include <stdlib.h>
#include <sys/mman.h>

#include "sim/machine/built_in/sharing.h"
#include "sim/run/compact/compact.h"
#include "sim/run/compact/look_ahead.h"
#include "sim/run/rank/mapping.h"

/* The objects of more ranks do not fit into the caches. */
constexpr int CACHED_RANKS = 1024;

void pcs_compact_check(struct pcs_compact *all, enum pcoll_status status)
{
    if (status != PCOLL_OK)
        pcoll_host_abort(all->host, pcoll_status_text(status));
}

struct pcs_compact_slab {
    alignas(PCS_CACHE_LINE) struct pcs_compact_slab *next;
    size_t bytes, used;
};

/* Huge pages spare a large job the misses of the TLB, and would only be cleared in a small one. */
void *pcs_compact_allocate(struct pcs_compact *all, size_t bytes)
{
    constexpr size_t HUGE_BYTES = 2 << 20;
    struct pcs_compact_slab *slab = all->slabs;
    bytes = pcs_whole_cache_lines(bytes);
    if (!slab || bytes > slab->bytes - slab->used) {
        const size_t room = ((bytes + sizeof *slab) / HUGE_BYTES + 1) * HUGE_BYTES;
        slab = mmap(nullptr, room, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
        pcs_compact_check(all, slab == MAP_FAILED ? PCOLL_EMEMORY : PCOLL_OK);
        if (all->ranks_n >= CACHED_RANKS)
            madvise(slab, room, MADV_HUGEPAGE);
        *slab = (struct pcs_compact_slab){all->slabs, room, sizeof *slab};
        all->slabs = slab;
    }
    slab->used += bytes;
    return (char *)slab + slab->used - bytes;
}

static void add_rank(struct pcs_compact *all, int number)
{
    struct pcs_simulation *sim = all->simulation;
    struct pcs_compact_rank *rank = &all->ranks[number];
    struct pcs_compact_rest *rest = &all->rests[number];
    const bool has_helper = pcoll_spec_needs_helper(&all->spec);
    rest->application = (struct pcs_compact_actor){
        .wake.owner = PCS_OF_ACTOR, .runner.go_on = pcs_compact_step, .all = all, .rank = rank};
    *rank = (struct pcs_compact_rank){
        .main = rest->application, .latest_block_s = -1, .driver = PCS_BY_NOBODY};
    if (has_helper) {
        rank->main.runner = (struct pcoll_runner){.go_on = pcs_compact_poll, .is_helper = true};
        rank->reasons[1] = PCS_WAITS_FOR_MAIL;
    }
    rest->schedule = (struct pcoll_schedule){.rank = number, .ranks = all->ranks_n};
    pcoll_core_init(&rest->core, &rest->schedule, &all->spec.core, pcoll_draws_role, sim->draws);
    pcs_compact_check(all, pcs_record_init(&rest->record, sim->scenario, all->host, false));
    rest->collective = (struct pcs_collective){.simulation = sim, .record = &rest->record};
    rest->work = pcs_work_create(&sim->scaled, number, sim->slowdowns[number], sim->limit);
    pcs_compact_check(all, rest->work ? PCOLL_OK : PCOLL_EMEMORY);
    pcs_compact_wake(rank, false, PCS_WAITS_NOT);
}

static void line_up(struct pcs_kernel *kernel, struct pcs_event *wake)
{
    pcs_kernel_line_up(kernel, wake, ((struct pcs_compact_actor *)wake)->runner.is_helper);
}

static bool go_on(struct pcs_kernel *, struct pcs_event *wake)
{
    struct pcoll_runner *r = &((struct pcs_compact_actor *)wake)->runner;
    r->go_on(r);
    return true;
}

static enum pcs_reason explain(const void *context, int number, char *text, size_t size)
{
    const struct pcs_compact *all = context;
    const struct pcs_compact_rank *rank = &all->ranks[number];
    const struct pcoll_core *core = &all->rests[number].core;
    pcoll_explain_round(core->round, rank->wants_block ? rank->steps->from : PCOLL_NOBODY,
                        rank->departure ? rank->steps->to : PCOLL_NOBODY, text, size);
    const bool joins = rank->reasons[0] == PCS_WAITS_FOR_ALL && !pcoll_core_finished(core);
    return joins ? PCS_WAITS_FOR_HELPER : rank->reasons[0];
}

static void run_all(void *argument, struct pcoll_host *host)
{
    struct pcs_compact *all = argument;
    struct pcs_kernel *kernel = &host->machine->traffic.kernel;
    all->host = host;
    all->machine.traffic.arrive = pcs_compact_arrive;
    kernel->looks_ahead = all->ranks_n > CACHED_RANKS;
    pcs_compact_check(all, pcs_kernel_reserve(kernel, all->ranks_n) < 0 ? PCOLL_EMEMORY : PCOLL_OK);
    all->ranks = pcs_compact_allocate(all, (size_t)all->ranks_n * sizeof *all->ranks);
    all->rests = pcs_compact_allocate(all, (size_t)all->ranks_n * sizeof *all->rests);
    pcs_compact_plan(all);
    for (int rank = 0; rank < all->ranks_n && !pcs_kernel_is_to_stop(kernel); rank++)
        add_rank(all, rank);
    pcs_kernel_take_turns(kernel, (struct pcs_turns){line_up, go_on, pcs_sharing_settle,
                                                     look_at_events, look_at_line});
    bool is_complete = !pcs_kernel_is_to_stop(kernel);
    for (int rank = 0; is_complete && rank < all->ranks_n; rank++) {
        is_complete = all->rests[rank].is_stopping && pcoll_core_finished(&all->rests[rank].core);
        if (!is_complete)
            pcs_machine_explain_deadlock(&all->machine, all->ranks_n, explain, all);
    }
    for (int rank = 0; is_complete && rank < all->ranks_n; rank++)
        pcs_totals_add_rest(all->simulation->totals, rank, &all->rests[rank].record);
}

int pcs_compact_run(struct pcs_simulation *simulation, const struct pcs_built_in *settings,
                    char *error, size_t error_size)
{
    const struct pcs_scenario *s = &simulation->scaled;
    struct pcs_compact all = {.simulation = simulation,
                              .costs = pcs_map_engine_costs(s),
                              .own_costs = pcs_map_costs(s),
                              .spec = pcs_map_collective(s, 0),
                              .bytes = s->collective.bytes,
                              .ranks_n = s->ranks};
    struct pcs_built_in machine = *settings;
    all.spec.observer = pcs_record_observer(&(struct pcs_record){}, 0);
    all.spec.posted = pcs_is_posted(&s->collective);
    machine.ranks = 1;
    machine.body = run_all;
    machine.argument = &all;
    const int result = pcs_machine_run(&all.machine, &machine, error, error_size), reason = errno;
    for (int rank = 0; all.rests && rank < all.ranks_n; rank++) {
        pcs_record_fini(&all.rests[rank].record);
        pcs_work_destroy(all.rests[rank].work);
    }
    free(all.shapes);
    for (struct pcs_compact_slab *slab; (slab = all.slabs); munmap(slab, slab->bytes))
        all.slabs = slab->next;
    errno = reason;
    return result;
}
