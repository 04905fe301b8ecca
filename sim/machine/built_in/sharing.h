/*
 * The rates of flows that share links: weighted max-min fairness, as in SimGrid, kept up to date
 * incrementally.
 *
 * The level of a flow is its rate divided by its weight. Each link keeps the level at which it is
 * full, and a flow has the lowest level of its links, or its own limit. A link on which something
 * has changed recomputes its level from the limits that its flows have elsewhere, and passes the
 * change on only through flows whose level has moved.
 */
#ifndef PCS_BUILT_IN_SHARING_H
#define PCS_BUILT_IN_SHARING_H

#include "sim/machine/built_in/traffic.h"

/** Put a flow on its links. The next pcs_sharing_settle() gives it its rate. */
void pcs_sharing_enter(struct pcs_traffic *traffic, struct pcs_flow *flow);

/** Take a flow off its links. Its weight and its limit may change only while it is off them. */
void pcs_sharing_leave(struct pcs_traffic *traffic, struct pcs_flow *flow);

/** Make the next pcs_sharing_settle() examine all flows of @p wire. */
void pcs_sharing_review(struct pcs_traffic *traffic, struct pcs_wire *wire);

/** Update the rates and schedule the ends of flows. @param kernel  of a struct pcs_traffic */
void pcs_sharing_settle(struct pcs_kernel *kernel);

#endif
