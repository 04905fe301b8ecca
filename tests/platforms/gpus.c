/*
 * Clusters of GPUs: every rule runs on every preset, and what their network and schedule promise.
 * How near they come to measured times: tests/platforms/gpus.sh.
 */
#include <math.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/run/simulate.h"
#include "sim/scenario/keys/names.h"

static struct pcs_summary_figures simulate(const char *text)
{
    struct pcs_scenario s;
    struct pcs_error error;
    struct pcs_recorder recorder = {.context = NULL};
    cr_assert(eq(int, pcs_scenario_parse("s", text, NULL, 0, &s, &error), 0), "%s: %s", text,
              error.text);
    cr_assert(eq(int, pcs_simulate(&s, &recorder, &error), PCS_OK), "%s: %s", text, error.text);
    pcs_scenario_fini(&s);
    return recorder.figures;
}

static const char *const presets[] = {"h100-ndr", "a100-hdr", "gh200-ss11", "b200-efa"};

#define WORK "workload: {compute: {distribution: lognormal, median: 1ms, sigma: 0.5}}\n"

/* Also with buckets in turn whose rounds start in any order, and ranks that do not fill a node. */
Test(gpus, every_rule_on_every_preset)
{
    for (size_t i = 0; i < sizeof presets / sizeof *presets; i++) {
        for (const struct pcs_name *kind = pcs_kinds; kind->name; kind++) {
            const bool is_sparse = pcs_kind_is_sparse((enum pcs_kind)kind->value);
            const char *more =
                is_sparse || kind->value == PCS_KIND_PIPE_SGD ? ""
                : kind->value == PCS_KIND_PARAMETER_SERVER    ? ", arrivals: 6, servers: 3"
                : kind->value == PCS_KIND_QUORUM ? ", buckets: 5, drawn: 3, arrivals: 1"
                : kind->value == PCS_KIND_LOCAL_SGD || kind->value == PCS_KIND_DILOCO
                    ? ", every: 4"
                    : ", buckets: 5, overlap: true";
            char text[512];
            if (kind->value == PCS_KIND_MPI || pcs_kind_has_groups((enum pcs_kind)kind->value))
                continue;
            snprintf(text, sizeof text,
                     "ranks: 19\nsteps: %d\nplatform: {preset: %s}\n" WORK
                     "collective: {kind: %s, elements: 10000%s}\n",
                     is_sparse ? 12 : 60, presets[i], kind->name, more);
            cr_expect(gt(dbl, simulate(text).sim_time_s, 0.01), "%s", text);
        }
    }
}

Test(gpus, bounds_and_averagings_with_buckets_in_turn)
{
    static const char *const more[] = {"sync_period: 4, flush: true", "max_staleness: 1",
                                       "model_sync_period: 3", "late: drop, sync_period: 7"};
    for (size_t i = 0; i < sizeof more / sizeof *more; i++) {
        char text[512];
        snprintf(text, sizeof text,
                 "ranks: 16\nsteps: 60\nplatform: {preset: h100-ndr}\n" WORK
                 "collective: {kind: solo, bytes: 4MiB, buckets: 4, overlap: true, %s}\n",
                 more[i]);
        simulate(text);
    }
}

#define SYNC(more, bytes)                                                                          \
    "steps: 1\nplatform: {preset: h100-ndr" more "}\ncollective: {kind: sync, bytes: " bytes "}\n"

/* As the operations of one communicator; at once they would gain from each other's gaps. */
Test(gpus, buckets_take_turns)
{
    const double one = simulate("ranks: 32\n" SYNC("", "25MB")).sim_time_s;
    const double all = simulate("ranks: 32\n" SYNC("", "400MB, buckets: 16")).sim_time_s;
    cr_expect(epsilon_eq(dbl, all / one, 16, 0.05));
}

Test(gpus, any_number_of_nodes)
{
    const double four = simulate("ranks: 32\n" SYNC("", "1GiB")).sim_time_s;
    cr_expect(lt(dbl, simulate("ranks: 24\n" SYNC("", "1GiB")).sim_time_s, 1.1 * four));
    cr_expect(lt(dbl, simulate("ranks: 56\n" SYNC("", "1GiB")).sim_time_s, 1.1 * four));
    for (int log2 = 1; log2 <= 10; log2 += 3) {
        char text[256];
        snprintf(text, sizeof text, "ranks: %d\n" SYNC("", "64MiB"), 1 << log2);
        cr_expect(eq(i64, simulate(text).messages, (int64_t)(2 * log2) << log2));
    }
}

/* Eight nodes of two GPUs each, four on a leaf switch. */
Test(gpus, tapering_counts_between_leaves)
{
#define LEAVES ", ranks_per_node: 2, leaf_hosts: 4"
    const double full = simulate("ranks: 16\n" SYNC(LEAVES, "1GiB")).sim_time_s;
    const double tapered = simulate("ranks: 16\n" SYNC(LEAVES ", taper: 8", "1GiB")).sim_time_s;
    const double inside = simulate("ranks: 8\n" SYNC(LEAVES, "1GiB")).sim_time_s;
    const double inside_tapered =
        simulate("ranks: 8\n" SYNC(LEAVES ", taper: 8", "1GiB")).sim_time_s;
    cr_expect(gt(dbl, tapered, 1.1 * full));
    cr_expect(epsilon_eq(dbl, inside, inside_tapered, 1e-12));
}

/* ---- blocks arrive in order ------------------------------------------------------------------ */

static void keep_round(void *last, const struct pcs_trace_row *row)
{
    *(struct pcs_round_row *)last = row->round;
}

/* @return the time from the last arrival to the end of a round of `sync` */
static double after_last_s(const char *platform, int ranks, const char *schedule, long bytes,
                           bool is_uneven)
{
    char text[512];
    struct pcs_scenario s;
    struct pcs_error error;
    struct pcs_round_row round;
    struct pcs_recorder recorder = {
        .context = &round, .row = keep_round, .wants[PCS_FILE_ROUNDS] = true};
    snprintf(text, sizeof text,
             "{format: 1, ranks: %d, steps: 1, platform: %s, workload: {compute: %s},"
             " collective: {kind: sync, schedule: %s, bytes: %ld}}",
             ranks, platform,
             is_uneven ? "{distribution: lognormal, median: 20s, sigma: 0.5}"
                       : "{distribution: constant, value: 20s}",
             schedule, bytes);
    cr_assert(eq(int, pcs_scenario_parse("s", text, NULL, 0, &s, &error), 0), "%s", error.text);
    cr_assert(eq(int, pcs_simulate(&s, &recorder, &error), PCS_OK), "%s", error.text);
    pcs_scenario_fini(&s);
    return round.end_s - round.start_s;
}

Test(gpus, uneven_arrivals_do_not_slow_a_round)
{
    static const char *const schedules[] = {"ring", "two-level", "rabenseifner"};
    for (size_t i = 0; i < sizeof presets / sizeof *presets * 3; i++) {
        const char *schedule = schedules[i % 3];
        char platform[64];
        snprintf(platform, sizeof platform, "{preset: %s}", presets[i / 3]);
        for (int ranks = 4; ranks <= (i % 3 == 0 ? 64 : 16); ranks *= 4) {
            for (long bytes = 8; bytes < 1L << 31; bytes *= 3) {
                const double ratio = after_last_s(platform, ranks, schedule, bytes, true) /
                                     after_last_s(platform, ranks, schedule, bytes, false);
                cr_expect(le(dbl, ratio, 1.15), "%s, %s, %d ranks, %ld bytes: %g", platform,
                          schedule, ranks, bytes, ratio);
            }
        }
    }
}

#define SLOW(rate)                                                                                 \
    "{model: gpus, gpus: 1, ranks_per_node: 1, inside: [1us + 1GBps], between: [1us + " rate "]}"

/* Blocks of the first size are buffered, and those of the second are not. */
Test(gpus, a_slow_ring_has_no_jump_at_the_buffer_limit)
{
    for (long bytes = 2097000; bytes <= 2097200; bytes += 200)
        cr_expect(epsilon_eq(dbl, after_last_s(SLOW("2MBps"), 4, "ring", bytes, true),
                             1.5 * (double)bytes / 2e6, 1e-3));
}

Test(gpus, rates_are_not_rounded)
{
    cr_expect(
        epsilon_eq(dbl, after_last_s(SLOW("2.39MBps"), 4, "ring", 23900000, false), 15, 1e-3));
    /* Four leaves of one node each, whose uplinks have a third of the rate. */
    cr_expect(epsilon_eq(dbl,
                         after_last_s("{model: gpus, gpus: 1, ranks_per_node: 1, leaf_hosts: 1, "
                                      "taper: 3, inside: [1us + 1GBps], between: [1us + 2MBps]}",
                                      4, "ring", 20000000, false),
                         45, 1e-3));
}
