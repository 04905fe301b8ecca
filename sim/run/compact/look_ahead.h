/*
 * Prefetching for the next events of compact ranks, in the way of built_in/look_ahead.c.
 */
#ifndef PCS_RUN_COMPACT_LOOK_AHEAD_H
#define PCS_RUN_COMPACT_LOOK_AHEAD_H

#include "sim/machine/built_in/look_ahead.h"
#include "sim/run/compact/ranks.h"

PCS_PREFETCHER void prefetch_rest(const struct pcs_compact *all,
                                  const struct pcs_compact_rank *rank)
{
    pcs_prefetch(&all->rests[rank - all->ranks], sizeof *all->rests / PCS_CACHE_LINE + 1);
}

/* Between rounds and in the last step, a rank needs its rest. */
PCS_PREFETCHER void prefetch_steps(const struct pcs_compact *all,
                                   const struct pcs_compact_rank *rank)
{
    pcs_prefetch(rank->steps, 2);
    if (rank->driver == PCS_BY_NOBODY || rank->shape->is_last)
        prefetch_rest(all, rank);
}

PCS_PREFETCHER void prefetch_partner(const struct pcs_compact *all,
                                     const struct pcs_compact_rank *rank)
{
    if (rank->driver == PCS_BY_NOBODY || rank->shape->is_last)
        return;
    pcs_prefetch(&all->ranks[pcs_next_steps_of(rank)->to], 2);
    pcs_prefetch(rank->blocks, 2);
}

PCS_PREFETCHER const struct pcs_compact_rank *rank_at(const struct pcs_event *wake)
{
    return ((const struct pcs_compact_actor *)wake)->rank;
}

PCS_PREFETCHER void look_at_events(const struct pcs_kernel *kernel)
{
    const struct pcs_compact *all = (const struct pcs_compact *)kernel;
    const struct pcs_entry *next = kernel->events.next;
    const struct pcs_flow *flow;
    pcs_prefetch(next[12].tagged, 3);
    if (pcs_entry_owner(next + 9) == PCS_OF_ACTOR)
        prefetch_steps(all, rank_at(pcs_entry_event(next + 9)));
    else
        pcs_prefetch_traffic(&all->machine.traffic, next + 9, 1);
    if ((flow = pcs_entry_ending_flow(next + 6))) {
        pcs_prefetch_wires(&all->machine.traffic, flow);
        pcs_prefetch(&all->ranks[pcs_compact_parcel(flow)->to], 2);
        pcs_prefetch(&all->ranks[pcs_compact_parcel(flow)->from], 2);
    } else if (pcs_entry_owner(next + 6) == PCS_OF_ACTOR) {
        prefetch_partner(all, rank_at(pcs_entry_event(next + 6)));
    }
    if ((flow = pcs_entry_ending_flow(next + 3)))
        prefetch_steps(all, &all->ranks[pcs_compact_parcel(flow)->to]);
}

PCS_PREFETCHER void look_at_line(const struct pcs_kernel *kernel, const struct pcs_line *line)
{
    const struct pcs_compact *all = (const struct pcs_compact *)kernel;
    pcs_prefetch(line->next[7], 2);
    prefetch_steps(all, rank_at(line->next[4]));
    prefetch_partner(all, rank_at(line->next[1]));
}

#endif
