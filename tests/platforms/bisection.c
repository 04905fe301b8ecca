/*
 * All hosts of one half of a platform send to the other half at once: together they get the
 * bisection that `pcollsim platform --describe` says.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include <stdlib.h>

#include "platforms/model.h"
#include "sim/machine/built_in.h"
#include "sim/pcoll/net/mail.h"

#define BYTES (4 << 20)

struct halves {
    int half;
    double end_s; /* when the last message has come */
};

/* The n-th rank of the lower half sends to the n-th of the upper half. */
static void cross(void *argument, struct pcoll_host *host)
{
    struct halves *halves = argument;
    const int rank = pcoll_host_rank(host), half = halves->half;
    const struct pcoll_message message = {.bytes = BYTES};
    struct pcoll_mail *mail = pcoll_mail_create(host, false);
    struct pcoll_transfer end, *one = &end;

    if (rank < half) {
        pcoll_mail_send(mail, &(struct pcoll_address){.rank = rank + half}, &message, &end);
        pcoll_mail_wait(mail, &one, 1, PCOLL_FOREVER);
        return;
    }
    struct pcoll_inbox inbox = {.from = rank - half, .most = BYTES};
    one = &inbox.arrival;
    pcoll_mail_open(mail, &inbox);
    pcoll_mail_ask(mail, &inbox, BYTES);
    pcoll_mail_wait(mail, &one, 1, PCOLL_FOREVER);
    halves->end_s = pcoll_host_now(host); /* the last one stands */
    pcoll_mail_release(&inbox);
    pcoll_mail_close(&inbox);
}

/* @param groups  in each half: the hosts of each take all other groups in turn */
static double measure_gb_per_s(const struct pcs_platform_spec *spec, int ranks, int groups)
{
    struct pcs_network *network = pcs_network_create(spec, ranks);
    const int hosts = network->layout.hosts, half = hosts / 2;
    struct halves halves = {.half = half};
    int *places = calloc((size_t)hosts, sizeof *places);
    char error[256];

    cr_assert(places != NULL);
    for (int i = 0; i < half; i++) {
        places[i] = i;
        places[half + i] = half + i % groups * (half / groups) + i / groups;
    }
    const struct pcs_built_in machine = {.ranks = 2 * half,
                                         .network = network,
                                         .places = places,
                                         .body = cross,
                                         .argument = &halves};
    cr_assert(eq(int, pcs_built_in_run(&machine, error, sizeof error), 0), "%s", error);
    free(places);
    pcs_network_destroy(network);
    return half * (double)BYTES / halves.end_s / 1e9;
}

static void assert_bisection(const struct pcs_platform_spec *spec, int ranks, int groups,
                             double gb_per_s)
{
    struct pcs_network *network = pcs_network_create(spec, ranks);
    const double payload = pcs_section_find(network->calibration.bandwidth, BYTES)->value;
    const double described = network->layout.bisection_mb_per_s * payload / 1e3;

    pcs_network_destroy(network);
    cr_assert(epsilon_eq(dbl, measure_gb_per_s(spec, ranks, groups) / gb_per_s, 1, 0.02));
    cr_assert(epsilon_eq(dbl, described / gb_per_s, 1, 0.02));
}

/* Pairs of groups across the middle, 4 links of 4.7 GB/s for each. */
Test(bisection, of_aries_is_that_of_its_blue_links)
{
    struct pcs_platform_spec spec = {
        .model = PCS_PLATFORM_ARIES, .chassis = 2, .routers = 4, .nodes = 4, .blue_links = 4};

    for (int minimal = 0; minimal < 2; minimal++) {
        spec.rendering = minimal ? PCS_RENDERING_MINIMAL : PCS_RENDERING_SPREAD;
        spec.groups = 2;
        assert_bisection(&spec, 64, 1, 4 * 4.7);
        spec.groups = 4;
        assert_bisection(&spec, 128, 2, 4 * 4 * 4.7);
    }
}

/* Hosts times 12.5 GB/s, of which payload gets 0.96; less by the taper. */
Test(bisection, of_a_tree_is_full_or_tapered)
{
    struct pcs_platform_spec spec = {
        .model = PCS_PLATFORM_FAT_TREE, .links = PCS_LINKS_EDR, .leaf_hosts = 8};

    assert_bisection(&spec, 64, 1, 32 * 12);
    spec.taper = 2;
    assert_bisection(&spec, 64, 1, 16 * 12);
    spec = (struct pcs_platform_spec){
        .model = PCS_PLATFORM_FAT_TREE, .links = PCS_LINKS_EDR, .leaf_hosts = 4, .levels = 3};
    assert_bisection(&spec, 64, 1, 32 * 12);
}

Test(bisection, is_halved_by_background_traffic)
{
    const struct pcs_platform_spec spec = {.model = PCS_PLATFORM_FAT_TREE,
                                           .links = PCS_LINKS_EDR,
                                           .leaf_hosts = 4,
                                           .background = PCS_LINK_LEAF_UP,
                                           .background_share = 0.5};

    cr_assert(epsilon_eq(dbl, measure_gb_per_s(&spec, 32, 1) / (16 * 12 / 2), 1, 0.02));
}
