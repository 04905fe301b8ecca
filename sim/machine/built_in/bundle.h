/*
 * Flows with the same links, weight and rate limit always have the same rate. A bundle lets one
 * carrier flow with n times the weight and limit stand for n of them, so that a change of rates
 * costs time per route instead of per message.
 *
 * As in virtual-time fair queueing, the bundle counts the bytes served to each member, and a member
 * ends when the count reaches the value that was computed when it joined.
 */
#ifndef PCS_BUILT_IN_BUNDLE_H
#define PCS_BUILT_IN_BUNDLE_H

#include "sim/machine/built_in/traffic.h"

/** @return whether @p flow always has the same rate as @p other, or as each of its members */
bool pcs_bundle_matches(const struct pcs_flow *other, const struct pcs_flow *flow);

/** @return the carrier of an empty bundle on the route of @p flow; NULL if there is no memory */
struct pcs_flow *pcs_bundle_create(struct pcs_traffic *traffic, const struct pcs_flow *flow);

/** Add @p flow, which has not sent any bytes yet, and update the carrier's figures. */
void pcs_bundle_add(const struct pcs_traffic *traffic, struct pcs_flow *carrier,
                    struct pcs_flow *flow);

/** Remove and return the member that ends first. A carrier without members is recycled. */
struct pcs_flow *pcs_bundle_remove_first(struct pcs_traffic *traffic, struct pcs_flow *carrier);

/** Free all bundles, when the kernel no longer runs. */
void pcs_bundles_fini(struct pcs_traffic *traffic);

#endif
