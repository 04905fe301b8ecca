/*
 * Prefetching of the flows and links that the next events will touch, for every layout of ranks.
 */
#ifndef PCS_BUILT_IN_LOOK_AHEAD_H
#define PCS_BUILT_IN_LOOK_AHEAD_H

#include "sim/machine/built_in/link_groups.h"
#include "sim/machine/built_in/turns.h"

/** See pcs_prefetch_around(). */
#define PCS_PREFETCHER [[gnu::always_inline]] static inline

constexpr int PCS_FLOW_LINES = 3; /**< with its first lane */

PCS_PREFETCHER void pcs_prefetch_wires(const struct pcs_traffic *traffic,
                                       const struct pcs_flow *flow)
{
    for (int i = 0; i < flow->hops_n; i++)
        pcs_prefetch(&traffic->users[flow->hops[i]], 1);
    for (int i = 0; i < flow->lanes_n; i++)
        pcs_prefetch(pcs_flow_lane((struct pcs_flow *)(uintptr_t)flow, i)->wire, 1);
}

/** For the entry of a flow that will start, or of a group. A parcel begins before its flow. */
PCS_PREFETCHER void pcs_prefetch_traffic(const struct pcs_traffic *traffic,
                                         const struct pcs_entry *entry, int parcel_lines)
{
    const struct pcs_group *group = (const void *)pcs_entry_event(entry);
    if (pcs_entry_owner(entry) == PCS_OF_LATENT_FLOW) {
        pcs_prefetch_wires(traffic, (const void *)pcs_entry_event(entry));
    } else if (pcs_entry_owner(entry) == PCS_OF_GROUP) {
        pcs_prefetch(group->flows.entries, 1);
        pcs_prefetch(group->crossings.entries, 1);
        pcs_prefetch_around(group->first, parcel_lines, PCS_FLOW_LINES);
    }
}

/** @return the flow that probably ends with @p entry, or NULL */
PCS_PREFETCHER const struct pcs_flow *pcs_entry_ending_flow(const struct pcs_entry *entry)
{
    const struct pcs_group *group = (const void *)pcs_entry_event(entry);
    if (pcs_entry_owner(entry) == PCS_OF_GROUP && pcs_date_key(group->event.date) == entry->key)
        return group->first;
    return pcs_entry_owner(entry) == PCS_OF_FLOW ? (const void *)group : nullptr;
}

#endif
