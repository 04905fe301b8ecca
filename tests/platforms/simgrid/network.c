/*
 * A platform in numbers is the platform that SimGrid reads from its file: the same links, each on
 * the ways between the same pairs of hosts, and for messages of every kind of size the same times.
 */
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <criterion/parameterized.h>
#include <math.h>
#include <simgrid/actor.h>
#include <simgrid/engine.h>
#include <simgrid/host.h>
#include <simgrid/link.h>
#include <xbt/config.h>

#include "platforms/model.h"
#include "tests/helpers/smpi_world.h"

struct machine {
    int ranks;
    struct pcs_platform_spec spec;
};

#define FLAT .model = PCS_PLATFORM_FLAT
#define SPREAD .model = PCS_PLATFORM_ARIES
#define MINIMAL .model = PCS_PLATFORM_ARIES, .rendering = PCS_RENDERING_MINIMAL
#define TREE .model = PCS_PLATFORM_FAT_TREE
#define ADAPTIVE TREE, .routing = PCS_ROUTING_ADAPTIVE
#define PODS(leaves) .levels = 3, .leaf_hosts = 4, .pod_leaves = leaves
#define SHAPE(g, c, r, n, b) .groups = g, .chassis = c, .routers = r, .nodes = n, .blue_links = b
#define BACKGROUND(kind)                                                                           \
    .background = kind, .background_share = 0.3, .background_spread = 0.1, .seed = 7
#define REDUCED(kind, n) .reduced = kind, .reduced_links = n, .reduced_to = 0.4
#define SCALED .scale = 7, .header_bytes = 64

#define NAMED .reduced_names = {NAMES, 2}, .reduced_to = 0.3

static char NAMES[][64] = {"node-link-2", "leaf-up-l0-1"};

static const struct machine MACHINES[] = {
    {5, {FLAT, .links = PCS_LINKS_EDR}},
    {9, {FLAT, .links = PCS_LINKS_HDR, SCALED, .ranks_per_node = 2}},
    {3, {FLAT, .links = PCS_LINKS_10GBE}},
    {3, {FLAT, .links = PCS_LINKS_100GBE, .scale = 3}},
    {8, {SPREAD}},
    {21, {SPREAD, SHAPE(0, 2, 2, 2, 3), SCALED}},
    {30, {SPREAD, SHAPE(4, 2, 2, 2, 3), BACKGROUND(PCS_LINK_BLUE), REDUCED(PCS_LINK_BLUE, 2)}},
    {60, {MINIMAL, SHAPE(5, 2, 3, 2, 2)}},         /* more groups than slots */
    {48, {MINIMAL, SHAPE(2, 3, 4, 2, 7), SCALED}}, /* cables of 3, 2 and 2 links */
    {24, {MINIMAL, SHAPE(3, 4, 2, 1, 2), BACKGROUND(PCS_LINK_GREEN), REDUCED(PCS_LINK_BLACK, 5)}},
    {14, {MINIMAL, SHAPE(7, 1, 2, 1, 2)}},
    {32, {TREE, .links = PCS_LINKS_EDR, .leaf_hosts = 4}},
    {36, {TREE, .links = PCS_LINKS_HDR, .leaf_hosts = 6, .taper = 3, SCALED}},
    {48, {TREE, .links = PCS_LINKS_EDR, .levels = 3, .leaf_hosts = 4, .pod_leaves = 3}},
    {48, {TREE, .links = PCS_LINKS_EDR, .levels = 3, .leaf_hosts = 4, .pod_leaves = 4, .taper = 2}},
    {24,
     {TREE, .links = PCS_LINKS_EDR, .levels = 3, .leaf_hosts = 4, .pod_leaves = 2, .taper = 2,
      BACKGROUND(PCS_LINK_POD_UP), REDUCED(PCS_LINK_LEAF_UP, 3), SCALED}},
    /* five leaves, in blocks of three and two */
    {20, {TREE, .links = PCS_LINKS_100GBE, .leaf_hosts = 4, BACKGROUND(PCS_LINK_LEAF_UP)}},
    {4, {TREE, .links = PCS_LINKS_HDR, .leaf_hosts = 4, NAMED}},
    {12, {TREE, .links = PCS_LINKS_10GBE, .leaf_hosts = 4, BACKGROUND(PCS_LINK_LEAF_UP)}},
    {20, {ADAPTIVE, .links = PCS_LINKS_EDR, .leaf_hosts = 4, .taper = 2}},
    {24, {ADAPTIVE, .links = PCS_LINKS_HDR, PODS(2), BACKGROUND(PCS_LINK_POD_UP), SCALED}},
    {24, {ADAPTIVE, .links = PCS_LINKS_10GBE, PODS(2), NAMED}},
    {12, {SPREAD, .links = PCS_LINKS_SLINGSHOT_10, SHAPE(3, 1, 2, 2, 3)}},
    {18, {MINIMAL, .links = PCS_LINKS_SLINGSHOT_11, SHAPE(3, 1, 3, 2, 2)}},
};
#define MACHINES_N (sizeof MACHINES / sizeof *MACHINES)

/* ---- ways -------------------------------------------------------------------------------------
 */

static sg_host_t host_of(const struct pcs_platform_spec *spec, int host)
{
    char name[32];

    snprintf(name, sizeof name, "%s%d", pcs_model_find(spec)->host_prefix, host);
    return sg_host_by_name(name);
}

/* A link as it is seen from outside. */
struct seen {
    double bytes_per_s, latency_s;
    uint64_t pairs; /* a sum over the pairs of hosts whose ways go over it, which tells them */
};

/* Any odd number of 64 bits will do. */
static uint64_t key_of(int pair)
{
    return ((uint64_t)pair + 1) * (uint64_t)(pair + 1) * UINT64_C(0x9e3779b97f4a7c15);
}

/* Links on the ways of the same pairs act as one, such as the chain that stands for the link of a
 * host. @return how many are left */
static int join_chains(struct seen *seen, int n)
{
    int kept = 0;

    for (int i = 0; i < n; i++) {
        int same = 0;
        while (same < kept && seen[same].pairs != seen[i].pairs)
            same++;
        if (same < kept) {
            seen[same].bytes_per_s = fmin(seen[same].bytes_per_s, seen[i].bytes_per_s);
            seen[same].latency_s += seen[i].latency_s;
        } else if (seen[i].pairs) {
            seen[kept++] = seen[i];
        }
    }
    return kept;
}

/* For each lane that is used, its pairs. @return how many */
static int see_ours(const struct pcs_network *network, int hosts, struct seen *seen)
{
    int links_n;
    const struct pcs_link *links = pcs_network_links(network, &links_n);

    for (int i = 0; i < links_n; i++)
        seen[i] = (struct seen){links[i].bytes_per_s, links[i].latency_s, 0};
    for (int pair = 0; pair < hosts * hosts; pair++) {
        struct pcs_route route;
        pcs_network_route(network, pair / hosts, pair % hosts, &route);
        for (int i = 0; pair / hosts != pair % hosts && i < route.links_n; i++)
            seen[route.links[i]].pairs += key_of(pair);
    }
    return join_chains(seen, links_n);
}

/* The same of SimGrid's: ways that go over a link are those that take longer when it does. */
static uint64_t pairs_over(sg_link_t link, const sg_host_t *hosts, int n)
{
    const double latency_s = sg_link_get_latency(link), much = 1000;
    uint64_t pairs = 0;

    sg_link_set_latency(link, much);
    for (int pair = 0; pair < n * n; pair++)
        if (pair / n != pair % n &&
            sg_host_get_route_latency(hosts[pair / n], hosts[pair % n]) >= much)
            pairs += key_of(pair);
    sg_link_set_latency(link, latency_s);
    return pairs;
}

static void check_ways(const struct machine *machine, const struct pcs_network *network)
{
    const int hosts_n = network->layout.hosts;
    const size_t theirs_n = sg_link_count();
    sg_link_t *theirs = sg_link_list();
    sg_host_t *hosts = calloc((size_t)hosts_n, sizeof *hosts);
    struct seen *ours = calloc((size_t)network->links_n, sizeof *ours);
    struct seen *seen = calloc(theirs_n, sizeof *seen);
    int left = see_ours(network, hosts_n, ours);
    const struct pcs_path inside = pcs_network_path(network, 0, 0);

    for (int i = 0; i < hosts_n; i++) {
        hosts[i] = host_of(&machine->spec, i);
        cr_assert(eq(dbl, sg_host_get_route_latency(hosts[i], hosts[i]), inside.latency_s));
        cr_assert(eq(dbl, sg_host_get_route_bandwidth(hosts[i], hosts[i]), inside.bytes_per_s));
    }
    for (size_t i = 0; i < theirs_n; i++) {
        /* Links that only join zones have no limit and no latency. */
        if (sg_link_get_bandwidth(theirs[i]) < 1e18 || sg_link_get_latency(theirs[i]) > 0)
            seen[i] =
                (struct seen){sg_link_get_bandwidth(theirs[i]), sg_link_get_latency(theirs[i]),
                              pairs_over(theirs[i], hosts, hosts_n)};
    }
    for (int i = join_chains(seen, (int)theirs_n) - 1; i >= 0; i--) {
        int same = 0;
        while (same < left && ours[same].pairs != seen[i].pairs)
            same++;
        cr_assert(lt(int, same, left), "we have no link on the same ways as one of SimGrid's");
        cr_assert(eq(dbl, ours[same].bytes_per_s, seen[i].bytes_per_s));
        cr_assert(ieee_ulp_eq(dbl, ours[same].latency_s, seen[i].latency_s, 4));
        ours[same] = ours[--left];
    }
    cr_assert(eq(int, left, 0), "links that SimGrid has not");
    free(theirs);
    free(seen);
    free(hosts);
    free(ours);
}

/* ---- costs ------------------------------------------------------------------------------------
 */

/* Rank 0 sends to the last one, which has been waiting. */
static void check_message(const struct machine *machine, const struct pcs_network *network,
                          size_t bytes)
{
    static double begin_s;
    const int receiver = machine->ranks - 1;
    const bool is_buffered = bytes < pcs_network_eager_below(network);
    struct pcs_message_costs costs;
    int rank;
    char *buffer = malloc(bytes + 1);

    pcs_network_costs(network, PCS_WAY_ANY, bytes, &costs);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    if (rank == 0) {
        sg_actor_sleep_for(1e-2);
        begin_s = simgrid_get_clock();
        MPI_Send(buffer, (int)bytes, MPI_BYTE, receiver, 0, MPI_COMM_WORLD);
        if (is_buffered)
            cr_expect(epsilon_eq(dbl, simgrid_get_clock() - begin_s, costs.send_s, 1e-14),
                      "%zu bytes", bytes);
    } else if (rank == receiver) {
        const double expected_s =
            pcs_network_message_s(network, 0, network->layout.nodes - 1, bytes);
        MPI_Recv(buffer, (int)bytes, MPI_BYTE, 0, 0, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
        cr_expect(epsilon_eq(dbl, simgrid_get_clock() - begin_s, expected_s, 1e-14), "%zu bytes",
                  bytes);
    }
    free(buffer);
}

/* At, below and above each size where a table has another value. */
static void check_table(const struct machine *machine, const struct pcs_network *network,
                        const struct pcs_section sections[], int envelope)
{
    for (int i = 0; i < PCS_SECTIONS_MAX; i++)
        for (int beside = -1; beside <= 1; beside++) {
            const int bytes = (int)sections[i].above - envelope + beside;
            if (bytes > 0) /* of 0: SimGrid 3.32 has overheads, as we have; 4.0 has none */
                check_message(machine, network, (size_t)bytes);
        }
}

static void check_costs(const struct machine *machine, const struct pcs_network *network)
{
    const struct pcs_calibration *tables = &network->calibration;
    const int below = (int)pcs_network_eager_below(network);

    check_table(machine, network, tables->send, 0);
    check_table(machine, network, tables->receive, 0);
    check_table(machine, network, tables->latency, PCS_SMPI_ENVELOPE_BYTES);
    check_table(machine, network, tables->bandwidth, PCS_SMPI_ENVELOPE_BYTES);
    for (int bytes = below - 1; bytes <= below + 1; bytes++)
        check_message(machine, network, (size_t)bytes);
}

/* ---- the machines -----------------------------------------------------------------------------
 */

static void check(void *argument)
{
    const struct machine *machine = argument;
    struct pcs_network *network = pcs_network_create(&machine->spec, machine->ranks);
    int rank;

    cr_assert(network != NULL);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    if (rank == 0) {
        check_ways(machine, network);
        cr_expect(eq(dbl, pcs_network_weight(network), sg_cfg_get_double("network/weight-S")));
        cr_expect(eq(int, (int)pcs_network_eager_below(network),
                     sg_cfg_get_int("smpi/async-small-thresh")));
        cr_expect(eq(int, (int)pcs_network_eager_below(network),
                     sg_cfg_get_int("smpi/send-is-detached-thresh")));
    }
    check_costs(machine, network);
    pcs_network_destroy(network);
}

ParameterizedTestParameters(network, is_what_simgrid_reads)
{
    static size_t numbers[MACHINES_N];

    for (size_t i = 0; i < MACHINES_N; i++)
        numbers[i] = i;
    return cr_make_param_array(size_t, numbers, MACHINES_N);
}

ParameterizedTest(size_t *number, network, is_what_simgrid_reads)
{
    struct machine machine = MACHINES[*number];

    smpi_world_run_on(&machine.spec, machine.ranks, check, &machine);
}
