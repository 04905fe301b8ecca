#include "sim/machine/built_in/bundle.h"

#include <math.h>
#include <stdlib.h>

/* The carrier follows it in memory. The `left` of a member is the served count at which it ends. */
struct pcs_bundle {
    struct pcs_flow *members; /* a skew heap by `left` */
    struct pcs_bundle *next, *next_spare;
};

static struct pcs_bundle *bundle_of(struct pcs_flow *carrier)
{
    return (struct pcs_bundle *)carrier - 1;
}

static struct pcs_flow *merge_heaps(struct pcs_flow *a, struct pcs_flow *b)
{
    struct pcs_flow *root = NULL, **link = &root;
    while (a && b) {
        struct pcs_flow *least = b->left < a->left ? b : a;
        b = least == a ? b : a;
        a = least->children[1];
        least->children[1] = least->children[0];
        *link = least;
        link = &least->children[0];
    }
    *link = a ? a : b;
    return root;
}

bool pcs_bundle_matches(const struct pcs_flow *other, const struct pcs_flow *flow)
{
    const int n = other->members_n > 0 ? other->members_n : 1;
    bool matches = other->lanes_n == flow->lanes_n && other->weight == n * flow->weight &&
                   other->most == n * flow->most;
    for (int i = 0; matches && i < flow->lanes_n; i++)
        matches = other->lanes[i].wire == flow->lanes[i].wire;
    return matches;
}

struct pcs_flow *pcs_bundle_create(struct pcs_traffic *traffic, const struct pcs_flow *flow)
{
    struct pcs_bundle *bundle = traffic->spare_bundles;
    if (bundle) {
        traffic->spare_bundles = bundle->next_spare;
    } else {
        bundle = calloc(1, sizeof *bundle + traffic->flow_bytes);
        if (!bundle)
            return NULL;
        bundle->next = traffic->bundles;
        traffic->bundles = bundle;
    }
    struct pcs_flow *carrier = (struct pcs_flow *)(bundle + 1);
    *carrier = (struct pcs_flow){.most_level = flow->most_level, .lanes_n = flow->lanes_n};
    for (int i = 0; i < flow->lanes_n; i++)
        carrier->lanes[i] = (struct pcs_lane){.flow = carrier, .wire = flow->lanes[i].wire};
    return carrier;
}

static double served_bytes(struct pcs_flow *carrier, double now)
{
    if (carrier->members_n == 0)
        return 0;
    const double left = carrier->left - carrier->rate * (now - carrier->since);
    return bundle_of(carrier)->members->left - left / carrier->members_n;
}

/* The carrier ends with its first member. Members keep their rate until rates are recomputed. */
static void resize(struct pcs_flow *carrier, int members_n, double served, double now)
{
    const struct pcs_flow *first = bundle_of(carrier)->members;
    if (carrier->members_n > 0)
        carrier->rate = carrier->rate / carrier->members_n * members_n;
    carrier->members_n = members_n;
    carrier->weight = members_n * first->weight;
    carrier->most = members_n * first->most;
    carrier->left = members_n * fmax(first->left - served, 0);
    carrier->since = now;
}

void pcs_bundle_add(const struct pcs_traffic *traffic, struct pcs_flow *carrier,
                    struct pcs_flow *flow)
{
    struct pcs_bundle *bundle = bundle_of(carrier);
    const double served = served_bytes(carrier, traffic->kernel.now);
    flow->left += served;
    flow->children[0] = flow->children[1] = NULL;
    bundle->members = merge_heaps(bundle->members, flow);
    resize(carrier, carrier->members_n + 1, served, traffic->kernel.now);
}

struct pcs_flow *pcs_bundle_remove_first(struct pcs_traffic *traffic, struct pcs_flow *carrier)
{
    struct pcs_bundle *bundle = bundle_of(carrier);
    struct pcs_flow *first = bundle->members;
    const double served = served_bytes(carrier, traffic->kernel.now);
    bundle->members = merge_heaps(first->children[0], first->children[1]);
    if (bundle->members) {
        resize(carrier, carrier->members_n - 1, served, traffic->kernel.now);
    } else {
        carrier->members_n = 0;
        bundle->next_spare = traffic->spare_bundles;
        traffic->spare_bundles = bundle;
    }
    return first;
}

void pcs_bundles_fini(struct pcs_traffic *traffic)
{
    while (traffic->bundles) {
        struct pcs_bundle *bundle = traffic->bundles;
        traffic->bundles = bundle->next;
        free(bundle);
    }
}
