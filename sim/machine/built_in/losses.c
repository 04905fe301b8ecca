#include "sim/machine/built_in/losses.h"

#include <string.h>

/* Of two links whose figures differ by rounding only, the earlier one on the route counts. */
#define SAME (1 + 1e-9)

/* It follows the lanes of its flow. */
struct losses {
    double since_s, lost_per_s;
    int lane;        /* that has limited the flow since then */
    double lost_s[]; /* on each lane, until then */
};

void pcs_losses_enable(struct pcs_traffic *traffic)
{
    traffic->losses_offset = traffic->flow_bytes;
    traffic->flow_bytes += sizeof(struct losses) +
                           (size_t)pcs_network_shared_links_max(traffic->network) * sizeof(double);
}

void pcs_losses_reset(const struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    memset((char *)flow + traffic->losses_offset, 0, traffic->flow_bytes - traffic->losses_offset);
}

/** @return the losses of a flow, brought up to the present */
static struct losses *accrue(const struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    struct losses *losses = (void *)((char *)flow + traffic->losses_offset);

    losses->lost_s[losses->lane] += losses->lost_per_s * (traffic->kernel.now - losses->since_s);
    losses->since_s = traffic->kernel.now;
    return losses;
}

void pcs_losses_update(const struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    struct losses *losses = accrue(traffic, flow);
    double level = flow->most_level;

    for (int i = 0; i < flow->lanes_n; i++) {
        if (flow->lanes[i].wire->level * SAME < level) {
            level = flow->lanes[i].wire->level;
            losses->lane = i;
        }
    }
    losses->lost_per_s = level < flow->most_level ? 1 - level / flow->most_level : 0;
}

void pcs_losses_inherit(const struct pcs_traffic *traffic, struct pcs_flow *member,
                        struct pcs_flow *carrier, double sign)
{
    const struct losses *of_carrier = accrue(traffic, carrier);
    struct losses *own = accrue(traffic, member);

    for (int i = 0; i < member->lanes_n; i++)
        own->lost_s[i] += sign * of_carrier->lost_s[i];
}

int pcs_losses_worst_link(const struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    const struct losses *losses = accrue(traffic, flow);
    int worst = 0;

    for (int i = 1; i < flow->lanes_n; i++) {
        if (losses->lost_s[i] > losses->lost_s[worst] * SAME)
            worst = i;
    }
    return flow->lanes_n > 0 ? (int)(flow->lanes[worst].wire - traffic->wires) : -1;
}
