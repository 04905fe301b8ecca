/*
 * Two networks are equivalent for a job if one renumbering of places and links turns each route of
 * the first into that of the second. A route between switches depends only on the sender's switch
 * and on the receiver, so one sender per switch is enough.
 */
#include "platforms/equivalence.h"

#include <stdlib.h>
#include <string.h>

#include "platforms/model.h"
#include "sim/base/text/allocate.h"

/* These limits keep a comparison to a fraction of a second. */
#define ROUTES_MAX 4000000
#define LINKS_MAX 4000000

/* ---- renumbering ----------------------------------------------------------------------------- */

/** Pairs of numbers, in which no number has two partners. */
struct pairing {
    int *partners[2]; /**< of each number on either side, plus 1; 0 means none */
    int n;
};

static struct pairing make_pairing(int a_n, int b_n)
{
    return (struct pairing){.partners = {PCS_NEW(int, a_n), PCS_NEW(int, b_n)}};
}

static void pairing_fini(struct pairing *pairing)
{
    free(pairing->partners[0]);
    free(pairing->partners[1]);
}

/** @return whether the two numbers are, or have now become, partners */
static bool pair(struct pairing *pairing, int a, int b)
{
    if (pairing->partners[0][a] || pairing->partners[1][b])
        return pairing->partners[0][a] == b + 1;
    pairing->partners[0][a] = b + 1;
    pairing->partners[1][b] = a + 1;
    pairing->n++;
    return true;
}

/* ---- where the ranks are --------------------------------------------------------------------- */

struct side {
    struct pcs_layout layout;
    int *places;
    struct pcs_network *network;
};

static bool side_init(struct side *side, const struct pcs_placed_job *job)
{
    struct pcs_error ignored;

    if (pcs_layout_make(&job->spec, job->ranks, &side->layout, &ignored) == 0)
        side->places = pcs_placement_places(&job->spec, job->placement, job->ranks);
    return side->places;
}

static void side_fini(struct side *side)
{
    free(side->places);
    pcs_network_destroy(side->network);
}

/** @return the number of places in one such part of the network */
static int count_places(const struct pcs_layout *layout, enum pcs_job_extent extent)
{
    const int hosts[] = {
        [PCS_EXTENT_HOST] = 1,
        [PCS_EXTENT_SWITCH] = layout->switch_hosts > 0 ? layout->switch_hosts : layout->router,
        [PCS_EXTENT_GROUP] = layout->group,
        [PCS_EXTENT_NETWORK] = layout->hosts,
    };

    return hosts[extent] * pcs_host_places(&layout->spec);
}

enum pcs_job_extent pcs_job_extent(const struct pcs_placed_job *job)
{
    [[gnu::cleanup(side_fini)]] struct side side = {};
    enum pcs_job_extent extent = side_init(&side, job) ? PCS_EXTENT_HOST : PCS_EXTENT_NETWORK;

    for (int rank = 1; rank < job->ranks && extent < PCS_EXTENT_NETWORK;) {
        const int size = count_places(&side.layout, extent);
        if (side.places[rank] / size == side.places[0] / size)
            rank++;
        else
            extent++;
    }
    return extent;
}

/** The lowest rank of each part of the network that holds ranks. */
struct leaders {
    int *ranks;
    int n;
};

struct comparison {
    struct side a, b;
    int ranks;
    struct leaders of_places, of_hosts, of_switches;
};

/** @return whether the same ranks share a part on both sides; the sizes count places */
static bool find_leaders(const struct comparison *c, int a_size, int b_size,
                         struct leaders *leaders)
{
    [[gnu::cleanup(pairing_fini)]] struct pairing parts =
        make_pairing(count_places(&c->a.layout, PCS_EXTENT_NETWORK),
                     count_places(&c->b.layout, PCS_EXTENT_NETWORK));

    for (int rank = 0; rank < c->ranks; rank++) {
        if (!pair(&parts, c->a.places[rank] / a_size, c->b.places[rank] / b_size))
            return false;
        if (parts.n > leaders->n)
            *PCS_PUSH(leaders->ranks, leaders->n) = rank;
    }
    return true;
}

static bool have_same_neighbours(struct comparison *c)
{
    const struct pcs_layout *a = &c->a.layout, *b = &c->b.layout;

    return find_leaders(c, count_places(a, PCS_EXTENT_SWITCH), count_places(b, PCS_EXTENT_SWITCH),
                        &c->of_switches) &&
           find_leaders(c, count_places(a, PCS_EXTENT_HOST), count_places(b, PCS_EXTENT_HOST),
                        &c->of_hosts) &&
           find_leaders(c, 1, 1, &c->of_places);
}

/* ---- what messages cost ---------------------------------------------------------------------- */

bool pcs_times_are_equal(const struct pcs_times *a, const struct pcs_times *b)
{
    bool is_equal = a->n == b->n;

    for (int i = 0; is_equal && i < a->n; i++)
        is_equal = a->lines[i].latency_s == b->lines[i].latency_s &&
                   a->lines[i].bytes_per_s == b->lines[i].bytes_per_s;
    return is_equal;
}

static bool charge_alike(const struct pcs_layout *a, const struct pcs_layout *b, enum pcs_way way)
{
    for (int i = 0; i < PCS_GPU_PARTITIONS_MAX; i++) {
        if (a->charged[i][way] != b->charged[i][way])
            return false;
    }
    return true;
}

static bool have_same_costs(const struct comparison *c)
{
    const struct pcs_layout *a = &c->a.layout, *b = &c->b.layout;
    const bool uses_inside = c->of_places.n > c->of_hosts.n, uses_between = c->of_hosts.n > 1;

    if (uses_inside && (!pcs_times_are_equal(&a->spec.inside, &b->spec.inside) ||
                        !charge_alike(a, b, PCS_WAY_INSIDE)))
        return false;
    if (uses_between && (!pcs_times_are_equal(&a->spec.between, &b->spec.between) ||
                         !charge_alike(a, b, PCS_WAY_BETWEEN)))
        return false;
    if (uses_between && a->spec.node_bytes_per_s != b->spec.node_bytes_per_s)
        return false;
    return a->spec.links == b->spec.links && a->spec.scale == b->spec.scale;
}

/* ---- links ----------------------------------------------------------------------------------- */

static bool have_same_link(const struct comparison *c, int a_row, int b_row)
{
    const struct pcs_link *a = &c->a.network->links[a_row], *b = &c->b.network->links[b_row];

    return a->bytes_per_s == b->bytes_per_s && a->latency_s == b->latency_s;
}

/* The links of a GPU follow from the tables of times, which have_same_costs() compares. */
static bool have_same_host_links(const struct comparison *c)
{
    bool is_same = true;

    if (c->of_hosts.n == 1 || c->a.layout.spec.gpus > 0)
        return true;
    for (int rank = 0; is_same && rank < c->ranks; rank++)
        is_same = have_same_link(c, pcs_link_row(c->a.layout.links, c->a.places[rank], true),
                                 pcs_link_row(c->b.layout.links, c->b.places[rank], true));
    return is_same;
}

static bool have_same_route(const struct comparison *c, int from, int to, struct pairing *links)
{
    struct pcs_route a, b;

    a.links_n = b.links_n = 0;
    c->a.network->model->between(&c->a.layout, c->a.places[from], c->a.places[to], &a);
    c->b.network->model->between(&c->b.layout, c->b.places[from], c->b.places[to], &b);
    bool is_same = a.links_n == b.links_n;
    for (int i = 0; is_same && i < a.links_n; i++)
        is_same = pair(links, a.links[i], b.links[i]) && have_same_link(c, a.links[i], b.links[i]);
    return is_same;
}

static bool have_same_routes(const struct comparison *c, const struct leaders *receivers)
{
    [[gnu::cleanup(pairing_fini)]] struct pairing links =
        make_pairing(c->a.network->links_n, c->b.network->links_n);
    bool is_same = true;

    for (int i = 0; is_same && i < c->of_switches.n; i++)
        for (int j = 0; is_same && j < receivers->n; j++)
            is_same = have_same_route(c, c->of_switches.ranks[i], receivers->ranks[j], &links);
    return is_same;
}

/** @return whether both sides have the same routes by construction, apart from their speeds */
static bool have_same_shape(const struct comparison *c)
{
    const struct pcs_layout *a = &c->a.layout, *b = &c->b.layout;
    bool is_same = a->router == b->router && a->group == b->group &&
                   memcmp(c->a.places, c->b.places, (size_t)c->ranks * sizeof(int)) == 0;

    for (int i = 0; is_same && i < PCS_LINK_SETS_MAX; i++)
        is_same = a->links[i].n == b->links[i].n;
    return is_same;
}

static bool have_same_speeds(const struct comparison *c)
{
    bool is_same = true;

    for (int row = 0; is_same && row < c->a.network->first_limit; row++)
        is_same = have_same_link(c, row, row);
    return is_same;
}

static bool create_network(struct side *side, const struct pcs_placed_job *job)
{
    long links_n = 0;

    for (const struct pcs_link_set *set = side->layout.links; set->name; set++)
        links_n += set->n;
    side->network = links_n <= LINKS_MAX ? pcs_network_create(&job->spec, job->ranks) : NULL;
    return side->network;
}

static bool have_same_links(struct comparison *c, const struct pcs_placed_job *a,
                            const struct pcs_placed_job *b)
{
    const struct leaders *receivers =
        c->a.layout.switch_hosts > 0 ? &c->of_switches : &c->of_places;
    const bool can_trace = (long long)c->of_switches.n * receivers->n <= ROUTES_MAX;
    const bool is_same_shape = have_same_shape(c);

    if ((!can_trace && !is_same_shape) || !create_network(&c->a, a) || !create_network(&c->b, b))
        return false;
    if (is_same_shape && have_same_speeds(c))
        return true;
    return can_trace && have_same_host_links(c) &&
           (c->of_switches.n == 1 || have_same_routes(c, receivers));
}

bool pcs_routes_are_equivalent(const struct pcs_placed_job *a, const struct pcs_placed_job *b)
{
    struct comparison c = {.ranks = a->ranks};
    const bool is_same =
        c.ranks == 1 || (side_init(&c.a, a) && side_init(&c.b, b) && have_same_neighbours(&c) &&
                         have_same_costs(&c) && have_same_links(&c, a, b));

    free(c.of_places.ranks);
    free(c.of_hosts.ranks);
    free(c.of_switches.ranks);
    side_fini(&c.a);
    side_fini(&c.b);
    return is_same;
}

/* A job crosses a kind of link if it would notice traffic on all links of that kind. */
bool pcs_routes_may_cross(const struct pcs_placed_job *job, enum pcs_link_kind kind)
{
    struct pcs_placed_job idle = *job;

    idle.spec.background = idle.spec.reduced = PCS_LINK_NONE;
    idle.spec.reduced_names.n = 0;
    struct pcs_placed_job busy = idle;
    busy.spec.background = kind;
    busy.spec.background_share = 0.5;
    busy.spec.background_spread = 0;
    return !pcs_routes_are_equivalent(&idle, &busy);
}
