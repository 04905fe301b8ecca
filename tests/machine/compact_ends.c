/*
 * Compact ranks explain a deadlock, show progress inside a round, and stop there.
 */
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/run/compact/compact.h"
#include "sim/run/simulate.h"

static struct pcs_scenario parse(const char *text)
{
    struct pcs_scenario scenario;
    struct pcs_error error;
    cr_assert(pcs_scenario_parse("s", text, nullptr, 0, &scenario, &error) == 0, "%s", error.text);
    cr_assert(pcs_compact_covers(&scenario));
    return scenario;
}

Test(compact_ranks, explain_a_deadlock)
{
    struct pcs_scenario scenario = parse("{format: 2, ranks: 2, steps: 1, "
                                         "collective: {kind: quorum, arrivals: 2, bytes: 8}}");
    struct pcs_recorder recorder = {};
    struct pcs_error error;
    scenario.collective.arrivals.n = 3;
    cr_assert(pcs_simulate(&scenario, &recorder, &error) == PCS_FAILED);
    cr_expect(strstr(error.text,
                     "2 of 2 ranks cannot go on; rank 0 waits for the answer to its call: round 0 "
                     "has not started; rank 1 waits") != nullptr,
              "%s", error.text);
    pcs_scenario_fini(&scenario);
}

static void stop_halfway(void *stop, double share)
{
    *(atomic_bool *)stop = share > 0.5;
}

Test(compact_ranks, show_progress_and_stop_inside_a_round)
{
    constexpr int BLOCKS = 200 * 2 * 199;
    struct pcs_scenario scenario = parse("{format: 2, ranks: 200, steps: 1, "
                                         "collective: {kind: sync, schedule: ring, bytes: 1MiB}}");
    atomic_bool stop = false;
    struct pcs_run_progress progress = {
        .tell = stop_halfway, .context = &stop, .scenario = &scenario, .expected_blocks = BLOCKS};
    struct pcs_recorder recorder = {.stop = &stop, .progress = &progress};
    struct pcs_error error;
    cr_assert(pcs_simulate(&scenario, &recorder, &error) == PCS_FAILED);
    cr_expect(eq(str, error.text, "stopped"));
    cr_expect(progress.steps == 0 && progress.told > 0.5 && progress.told < 0.52);
    pcs_scenario_fini(&scenario);
}
