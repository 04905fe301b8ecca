/*
 * Round durations at awkward and at large sizes. PCS_ALL_NODES=1 tries every number of nodes up to
 * 512, and prints the worst ratio.
 *
 * With PCS_ALL_NODES=1, it tries every number of nodes of h100-ndr up to 512. A round of 400 MB
 * then takes at most 1.83 times as long as on the next power of two.
 */
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>

#include <criterion/criterion.h>

#include "sim/run/simulate.h"
#include "tests/run/rounds/jobs.h"

static void note_round(void *longest_s, const struct pcs_trace_row *row)
{
    *(double *)longest_s = fmax(*(double *)longest_s, row->round.end_s - row->round.start_s);
}

/* @return the time from the last arrival to the end of a round on h100-ndr */
static double round_s(enum pcs_simulator machine, int nodes, const char *rule)
{
    char text[256];
    snprintf(text, sizeof text,
             "{ranks: %d, steps: 1, platform: {preset: h100-ndr}, collective: {bytes: 400MB}, "
             "workload: {compute: {distribution: lognormal, median: 400ms, sigma: 0.2}}}",
             8 * nodes);
    struct pcs_scenario scenario = load_job(text, rule);
    double longest_s = 0;
    struct pcs_recorder recorder = {
        .context = &longest_s, .row = note_round, .wants = {[PCS_FILE_ROUNDS] = true}};
    struct pcs_error error;
    cr_assert(pcs_simulate_on(machine, &scenario, &recorder, &error) == PCS_OK, "%s", error.text);
    pcs_scenario_fini(&scenario);
    return longest_s;
}

Test(sizes, no_number_of_nodes_is_much_slower_than_the_next_power_of_two)
{
    double worst = 0;
    for (int power = 4; power <= 512; power *= 2) {
        const double power_s = round_s(PCS_ON_BUILT_IN, power, "kind=sync");
        for (int nodes = power / 2 + 1; nodes < power; nodes++) {
            const bool is_usual = nodes < 16 || nodes == 47 || nodes == 97 || nodes == 125 ||
                                  nodes == 189 || nodes == 509;
            if (!is_usual && !getenv("PCS_ALL_NODES"))
                continue;
            const double ratio = round_s(PCS_ON_BUILT_IN, nodes, "kind=sync") / power_s;
            cr_expect(ratio <= 2.5, "%d nodes take %.2f times as long as %d", nodes, ratio, power);
            worst = fmax(worst, ratio);
        }
    }
    printf("worst ratio: %.2f\n", worst);
    fflush(stdout);
}

Test(sizes, a_ring_is_kept_where_it_beats_a_fold)
{
    const char *large = "kind=sync bytes=14GB";
    cr_expect(round_s(PCS_ON_BUILT_IN, 31, large) < 1.1 * round_s(PCS_ON_BUILT_IN, 32, large));
}

/* Stored scenarios name this schedule. Its ring between 31 nodes has 60 steps of 28.83 us, and the
   launch and the exchanges inside the nodes add 0.126 ms. */
Test(sizes, an_explicit_two_level_schedule_keeps_its_long_ring)
{
    const double seconds = round_s(PCS_ON_BUILT_IN, 31, "kind=sync bytes=100MB schedule=two-level");
    cr_expect(fabs(seconds - 1.856e-3) < 1e-5, "%g", seconds);
}

Test(sizes, probes_of_fewer_ranks_carry_over)
{
    const int nodes[] = {256, 375};
    for (size_t i = 0; i < countof(nodes); i++) {
        const char *rule = "kind=sync bytes=4GB";
        const double ratio =
            round_s(PCS_ON_ROUNDS, nodes[i], rule) / round_s(PCS_ON_BUILT_IN, nodes[i], rule);
        cr_expect(fabs(ratio - 1) < 0.03, "%d nodes: %g", nodes[i], ratio);
    }
}
