#include "sim/run/messages/critical_path.h"

#include <math.h>
#include <stdlib.h>

#include "sim/base/text/array.h"
#include "sim/machine/observer.h"
#include "sim/run/rank/mapping.h"

struct actor {
    struct pcs_chain chain;
    double resumed_s;
};

struct loss {
    struct pcs_link_loss on_link;
    size_t previous; /* as pcs_chain.last_loss */
};

/* A round from its first call until all ranks have completed it. */
struct round {
    double first_call_s;
    struct pcs_chain last; /* of the latest block */
    int last_rank;
    double end_s, copy_out_s; /* of the buckets that are finished so far */
    struct loss *losses;      /* of all its chains */
    size_t losses_n;
};

struct pcs_critical_paths {
    const struct pcs_scenario *scaled;
    const struct pcs_recorder *recorder;
    struct pcs_link_loads *loads;
    double copy_out_s_per_byte;
    struct actor *actors;
    struct round **rounds; /* NULL for those that are not under way */
};

struct pcs_critical_paths *pcs_critical_paths_create(const struct pcs_scenario *scaled,
                                                     const struct pcs_recorder *recorder,
                                                     struct pcs_link_loads *loads)
{
    struct pcs_critical_paths *paths = malloc(sizeof *paths);
    if (!paths)
        return NULL;
    const bool is_dense = pcs_kind_has_servers(scaled->collective.kind) ||
                          (pcs_kind_has_engine(scaled->collective.kind) &&
                           scaled->sparse.partial == PCS_SPARSITY_NONE);
    *paths = (struct pcs_critical_paths){
        .scaled = scaled,
        .recorder = recorder,
        .loads = loads,
        .copy_out_s_per_byte = is_dense ? pcs_map_costs(scaled).copy_out_s_per_byte : 0,
        .actors = calloc((size_t)scaled->ranks, PCS_ACTORS_PER_RANK * sizeof *paths->actors),
        .rounds =
            calloc((size_t)scaled->steps + 1, sizeof(struct round *))}; /* and the closing one */
    if (paths->actors && paths->rounds)
        return paths;
    pcs_critical_paths_destroy(paths);
    return NULL;
}

static void destroy_round(struct round *round)
{
    if (round)
        free(round->losses);
    free(round);
}

void pcs_critical_paths_destroy(struct pcs_critical_paths *paths)
{
    if (!paths)
        return;
    for (size_t r = 0; paths->rounds && r <= paths->scaled->steps; r++)
        destroy_round(paths->rounds[r]);
    free(paths->rounds);
    free(paths->actors);
    free(paths);
}

/* ---- chains ---------------------------------------------------------------------------------- */

static struct pcs_chain begin_chain(int64_t round, double begin_s)
{
    return (struct pcs_chain){.round = round, .begin_s = begin_s};
}

void pcs_critical_paths_resume(struct pcs_critical_paths *paths, int actor,
                               const struct pcs_chain *cause, double now_s)
{
    paths->actors[actor] = (struct actor){cause ? *cause : begin_chain(PCS_NO_ROUND, now_s), now_s};
}

struct pcs_chain pcs_critical_paths_send(struct pcs_critical_paths *paths, int actor, int64_t round,
                                         double now_s)
{
    if (actor == PCS_NO_ACTOR)
        return begin_chain(round, now_s);
    struct actor *sender = &paths->actors[actor];
    if (sender->chain.round == PCS_NO_ROUND)
        sender->chain.round = round;
    else if (round != PCS_NO_ROUND && round != sender->chain.round)
        sender->chain =
            begin_chain(round, sender->resumed_s); /* It has waited for another round. */
    return sender->chain;
}

/* ---- rounds ---------------------------------------------------------------------------------- */

bool pcs_critical_paths_call(struct pcs_critical_paths *paths, int rank, uint32_t round,
                             double now_s)
{
    pcs_critical_paths_resume(paths, pcs_actor_number(rank, false), NULL, now_s);
    return pcs_critical_paths_begin(paths, rank, round, now_s);
}

bool pcs_critical_paths_begin(struct pcs_critical_paths *paths, int rank, uint32_t round,
                              double first_call_s)
{
    if (paths->rounds[round]) {
        paths->rounds[round]->first_call_s = fmin(paths->rounds[round]->first_call_s, first_call_s);
        return true;
    }
    paths->rounds[round] = malloc(sizeof **paths->rounds);
    if (paths->rounds[round])
        *paths->rounds[round] = (struct round){.first_call_s = first_call_s,
                                               .last = begin_chain(round, first_call_s),
                                               .last_rank = rank};
    return paths->rounds[round];
}

bool pcs_critical_paths_lose(struct pcs_critical_paths *paths, struct pcs_chain *chain,
                             const struct pcs_link_loss *loss)
{
    struct round *round = paths->rounds[chain->round];
    if (!round || loss->lost_s <= 0 || loss->link < 0)
        return true;
    if (PCS_GROW(round->losses, round->losses_n) < 0)
        return false;
    /* A chain may outlive its round, which a late call then begins again without its losses. */
    round->losses[round->losses_n] =
        (struct loss){*loss, chain->last_loss <= round->losses_n ? chain->last_loss : 0};
    chain->last_loss = ++round->losses_n;
    return true;
}

void pcs_critical_paths_deliver(struct pcs_critical_paths *paths, const struct pcs_chain *chain,
                                int rank)
{
    struct round *round = paths->rounds[chain->round];
    if (!round)
        return;
    round->last = *chain;
    round->last_rank = rank;
}

static struct pcs_breakdown_row divide(const struct round *round, uint32_t number)
{
    const struct pcs_chain *chain = &round->last;
    const double begin_s = fmax(chain->begin_s, round->first_call_s);
    const double host_s =
        round->end_s - begin_s - chain->transfer_s - chain->contention_s - chain->noise_s;
    return (struct pcs_breakdown_row){
        .round = number,
        .rank = round->last_rank,
        .first_call_s = round->first_call_s,
        .parts_s = {[PCS_SPENT_WAITING] = begin_s - round->first_call_s,
                    [PCS_SPENT_HOST] = host_s < PCOLL_LEAST_CHARGE_S ? 0 : host_s,
                    [PCS_SPENT_TRANSFER] = chain->transfer_s,
                    [PCS_SPENT_CONTENTION] = chain->contention_s,
                    [PCS_SPENT_NOISE] = chain->noise_s}};
}

/* A rank copies its buckets out from the last to the first, so the copies of all lower buckets come
   after the end of this one. Rows come in rising order of buckets. */
void pcs_critical_paths_finish(struct pcs_critical_paths *paths, const struct pcs_round_row *row)
{
    const struct pcs_collective_spec *c = &paths->scaled->collective;
    struct round *round = paths->rounds[row->round];
    if (!round)
        return;
    round->copy_out_s += paths->copy_out_s_per_byte *
                         (double)(pcs_bucket_of(c, row->bucket).elements * pcs_type_size(c->type));
    round->end_s = fmax(round->end_s, row->end_s + round->copy_out_s);
    if (row->bucket < c->buckets - 1)
        return;
    pcs_recorder_tell(paths->recorder,
                      &(struct pcs_trace_row){.file = PCS_FILE_BREAKDOWN,
                                              .breakdown = divide(round, row->round)});
    for (size_t i = round->last.last_loss; i > 0 && i <= round->losses_n;
         i = round->losses[i - 1].previous)
        pcs_link_loads_charge(paths->loads, &round->losses[i - 1].on_link);
    destroy_round(round);
    paths->rounds[row->round] = NULL;
}
