/*
 * platform.node_bandwidth: its closed forms, and the model's figures for machines with published
 * measurements. With --verbose the test prints these figures.
 */
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <gsl/gsl_randist.h>

#include "sim/machine/built_in.h"
#include "sim/pcoll/net/mail.h"
#include "sim/run/simulate.h"

static struct pcs_scenario parse(const char *platform, int ranks, const char *rest)
{
    char text[512];
    struct pcs_scenario s;
    struct pcs_error error;
    snprintf(text, sizeof text, "{format: 1, ranks: %d, steps: 3, platform: %s, %s}", ranks,
             platform, rest);
    cr_assert(eq(int, pcs_scenario_parse("s", text, NULL, 0, &s, &error), 0), "%s", error.text);
    return s;
}

static double latency_on_s(enum pcs_simulator machine, const char *platform, int ranks,
                           const char *rest)
{
    struct pcs_scenario s = parse(platform, ranks, rest);
    struct pcs_recorder recorder = {};
    struct pcs_error error;
    cr_assert(eq(int, pcs_simulate_on(machine, &s, &recorder, &error), PCS_OK), "%s", error.text);
    pcs_scenario_fini(&s);
    return recorder.figures.latency_mean_s;
}

static double latency_s(const char *platform, int ranks, const char *rest)
{
    return latency_on_s(PCS_ON_BUILT_IN, platform, ranks, rest);
}

/* ---- closed forms ---------------------------------------------------------------------------- */

#define RING "costs: {preset: ideal}, collective: {kind: sync, schedule: ring, bytes: 800MB}"
#define RING_BYTES (2 * 7 * 1e8) /* that each of 8 ranks sends, and receives */

Test(node_limit, an_exchange_gets_half_of_it_each_way)
{
    static const struct {
        const char *platform;
        double payload; /* the share of a link that payload gets */
    } cases[] = {
        {"{model: flat, node_bandwidth: 4GBps}", 0.955},
        {"{model: aries, rendering: minimal, node_bandwidth: 4GBps}", 0.955},
        {"{model: fat-tree, leaf_hosts: 4, levels: 3, node_bandwidth: 4GBps}", 0.97},
        {"{model: gpus, gpus: 1, inside: [1us + 1TBps], between: [1us + 50GBps], "
         "node_bandwidth: 4GBps}",
         1},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        const double expected_s = RING_BYTES / (2e9 * cases[i].payload);
        cr_expect(epsilon_eq(dbl, latency_s(cases[i].platform, 8, RING) / expected_s, 1, 1e-3),
                  "%s", cases[i].platform);
        cr_expect(epsilon_eq(dbl,
                             latency_on_s(PCS_ON_ROUNDS, cases[i].platform, 8, RING) / expected_s,
                             1, 1e-3),
                  "%s on rounds", cases[i].platform);
    }
    const double scaled_s = latency_s("{model: flat, node_bandwidth: 4GBps, scale: 16}", 8, RING);
    cr_expect(epsilon_eq(dbl, scaled_s / (RING_BYTES / (2e9 * 0.955)), 1, 1e-3));
}

#define GPUS(limit)                                                                                \
    "{model: gpus, gpus: 4, ranks_per_node: 4, ring_nodes: 100, inside: [1us + 100GBps], "         \
    "between: [1us + 50GBps], node_bandwidth: " limit "}"
#define TWO_LEVEL "collective: {kind: sync, bytes: 800MB}"

/* Without the limit, the traffic between nodes would hide behind that inside them. */
Test(node_limit, the_gpus_of_a_node_share_it)
{
    const double between_s = 2 * 0.5 * 800e6 / 2e9, inside_s = 2 * 0.75 * 800e6 / 100e9;
    cr_expect(
        epsilon_eq(dbl, latency_s(GPUS("4GBps"), 8, TWO_LEVEL), between_s + inside_s / 16, 1e-4));
    cr_expect(epsilon_eq(dbl, latency_s(GPUS("4GBps"), 2, "replica_gpus: 4, " TWO_LEVEL), between_s,
                         1e-4));
    cr_expect(
        eq(dbl, latency_s(GPUS("4GBps"), 4, TWO_LEVEL), latency_s(GPUS("none"), 4, TWO_LEVEL)));
}

Test(node_limit, one_that_cannot_be_reached_changes_nothing)
{
    cr_expect(eq(dbl, latency_s("{model: aries, node_bandwidth: 20.4GBps}", 8, RING),
                 latency_s("{model: aries}", 8, RING)));
}

/* ---- the rings of HPCC: each rank sends 2 MB to both of its neighbours ----------------------- */

#define HPCC_BYTES 2000000

static void exchange(void *end_s, struct pcoll_host *host)
{
    const int rank = pcoll_host_rank(host), ranks = pcoll_host_ranks(host);
    const int neighbours[] = {(rank + 1) % ranks, (rank + ranks - 1) % ranks};
    const struct pcoll_message message = {.bytes = HPCC_BYTES};
    struct pcoll_mail *mail = pcoll_mail_create(host, false);
    struct pcoll_inbox inboxes[2];
    for (int way = 0; way < 2; way++) {
        inboxes[way] =
            (struct pcoll_inbox){.port = way, .from = neighbours[!way], .most = HPCC_BYTES};
        pcoll_mail_open(mail, &inboxes[way]);
        pcoll_mail_ask(mail, &inboxes[way], HPCC_BYTES);
        pcoll_mail_send(mail, &(struct pcoll_address){.rank = neighbours[way], .port = way},
                        &message, NULL);
    }
    for (int way = 0; way < 2; way++) {
        struct pcoll_transfer *arrival = &inboxes[way].arrival;
        pcoll_mail_wait(mail, &arrival, 1, PCOLL_FOREVER);
        pcoll_mail_release(&inboxes[way]);
        pcoll_mail_close(&inboxes[way]);
    }
    *(double *)end_s = pcoll_host_now(host); /* The last one stands. */
}

/* @param order  the seed of a random ring; 0 for the natural one */
static double ring_gb_per_s(const char *platform, int ranks, unsigned long order)
{
    struct pcs_scenario s = parse(platform, ranks, "collective: {kind: sync, bytes: 8}");
    struct pcs_network *network = pcs_network_create(&s.platform, ranks);
    int *places = pcs_placement_places(&s.platform, s.placement, ranks);
    double end_s = 0;
    char error[256];
    if (order) {
        gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
        gsl_rng_set(rng, order);
        gsl_ran_shuffle(rng, places, (size_t)ranks, sizeof *places);
        gsl_rng_free(rng);
    }
    const struct pcs_built_in machine = {
        .ranks = ranks, .network = network, .places = places, .body = exchange, .argument = &end_s};
    cr_assert(eq(int, pcs_built_in_run(&machine, error, sizeof error), 0), "%s", error);
    free(places);
    pcs_network_destroy(network);
    pcs_scenario_fini(&s);
    return 2.0 * HPCC_BYTES / end_s / 1e9;
}

/* HPCC reports the geometric mean over its random rings. */
static double random_ring_gb_per_s(const char *platform, int ranks)
{
    enum { RINGS = 10 };
    double log_sum = 0;
    for (unsigned long order = 1; order <= RINGS; order++)
        log_sum += log(ring_gb_per_s(platform, ranks, order));
    return exp(log_sum / RINGS);
}

static void expect_in_table(const char *row, double value, const char *printed)
{
    char text[32];
    snprintf(text, sizeof text, "%#.3g", value);
    cr_log_info("%s: %s", row, text);
    cr_expect(eq(dbl, strtod(text, NULL), strtod(printed, NULL)), "%s: %s, but it was %s", row,
              text, printed);
}

#define IN_TABLE(value, printed) expect_in_table(#value, value, printed)
#define ARCHER(more) "{preset: archer-like" more "}"
#define MINIMAL ", rendering: minimal"
#define PLAIN ", node_bandwidth: none"
#define FULL ", ranks_per_node: 24"
#define EDR(ranks) "{preset: edr-fat-tree, ranks_per_node: " #ranks "}"
#define ALLREDUCE(bytes) "barrier: true, collective: {kind: sync, bytes: " bytes "}"

Test(node_limit, the_preset_fits_its_two_measurements)
{
    cr_expect(epsilon_eq(dbl, ring_gb_per_s(ARCHER(""), 2, 0), 6.3, 0.1));
    cr_expect(epsilon_eq(dbl, ring_gb_per_s(ARCHER(""), 8, 0), 6.2, 0.1));
}

Test(node_limit, the_model_keeps_its_figures_for_measured_machines)
{
    IN_TABLE(ring_gb_per_s(ARCHER(PLAIN), 2, 0), "9.64");
    IN_TABLE(ring_gb_per_s(ARCHER(""), 2, 0), "6.26");
    IN_TABLE(ring_gb_per_s(ARCHER(PLAIN), 8, 0), "9.64");
    IN_TABLE(ring_gb_per_s(ARCHER(""), 8, 0), "6.26");
    IN_TABLE(ring_gb_per_s(ARCHER(PLAIN), 64, 0), "9.64");
    IN_TABLE(ring_gb_per_s(ARCHER(""), 64, 0), "6.26");
    IN_TABLE(ring_gb_per_s(ARCHER(MINIMAL), 64, 0), "6.27");
    IN_TABLE(random_ring_gb_per_s(ARCHER(PLAIN), 64), "9.64");
    IN_TABLE(random_ring_gb_per_s(ARCHER(PLAIN MINIMAL), 64), "6.46");
    IN_TABLE(random_ring_gb_per_s(ARCHER(""), 64), "6.26");
    IN_TABLE(random_ring_gb_per_s(ARCHER(MINIMAL), 64), "5.55");
    IN_TABLE(1e6 * latency_s(ARCHER(PLAIN FULL), 192, ALLREDUCE("8")), "9.34");
    IN_TABLE(1e6 * latency_s(ARCHER(FULL), 192, ALLREDUCE("8")), "9.35");
    IN_TABLE(1e3 * latency_s(ARCHER(PLAIN FULL), 192, ALLREDUCE("4MiB")), "11.5");
    IN_TABLE(1e3 * latency_s(ARCHER(FULL), 192, ALLREDUCE("4MiB")), "12.1");
    IN_TABLE(random_ring_gb_per_s(EDR(28), 224), "0.453");
    IN_TABLE(ring_gb_per_s(EDR(28), 224, 0), "11.9");
    IN_TABLE(1e6 * latency_s(EDR(4), 32, ALLREDUCE("8")), "5.02");
    IN_TABLE(1e6 * latency_s(EDR(4), 32, ALLREDUCE("1MiB")), "894");
}
