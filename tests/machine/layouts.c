/*
 * Compact ranks, the shared stack and own stacks give the same rows, with every digit of every
 * time.
 */
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <gsl/gsl_errno.h>

#include "sim/run/compact/compact.h"
#include "sim/run/simulate.h"
#include "tests/helpers/below.h"
#include "tests/helpers/scenario_file.h"

#define BUSY "workload: {compute: {distribution: exponential, mean: 20us}}"

static void write_row(void *out, const struct pcs_trace_row *row)
{
    static const struct pcs_column *const columns[PCS_TRACE_FILES] = {
        pcs_steps_columns,    pcs_rounds_columns,   pcs_syncs_columns, pcs_phases_columns,
        pcs_training_columns, pcs_messages_columns, pcs_links_columns, pcs_breakdown_columns};
    if (pcs_rows_write(columns[row->file], &row->step, out) != 0)
        abort();
}

/* Ranks hand over their last rows in different orders. @return a sum of the rows' FNV-1a hashes */
static uint64_t digest(const struct pcs_scenario *scenario, enum pcs_rank_layout layout)
{
    constexpr uint64_t BASIS = 14695981039346656037U;
    char *rows = nullptr;
    size_t bytes = 0;
    uint64_t sum = 0, hash = BASIS;
    struct pcs_error error;
    struct pcs_recorder recorder = {.context = open_memstream(&rows, &bytes), .row = write_row};
    cr_assert(recorder.context != nullptr);
    memset(recorder.wants, true, sizeof recorder.wants);
    cr_assert(pcs_simulate_built_in(scenario, layout, &recorder, &error) == PCS_OK, "%s",
              error.text);
    cr_assert(fclose(recorder.context) == 0 && bytes > 0);
    for (size_t i = 0; i < bytes; i++) {
        sum += rows[i] == '\n' ? hash : 0;
        hash = rows[i] == '\n' ? BASIS : (hash ^ (unsigned char)rows[i]) * 1099511628211U;
    }
    free(rows);
    return sum;
}

enum verdict { REFUSED, ENGINE, COMPACT };

[[gnu::format(printf, 1, 2)]] static enum verdict compare(const char *format, ...)
{
    char text[1024];
    struct pcs_scenario scenario;
    struct pcs_error error;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    gsl_set_error_handler_off();
    if (pcs_scenario_parse("s", text, nullptr, 0, &scenario, &error) != 0)
        return REFUSED;
    scenario.policy_file = scenario.collective.policy ? "plan.csv" : nullptr;
    const bool is_compact = pcs_compact_covers(&scenario);
    cr_assert(digest(&scenario, PCS_FASTEST_LAYOUT) == digest(&scenario, PCS_OWN_STACKS),
              "the layouts differ for\n%s", text);
    pcs_scenario_fini(&scenario);
    return is_compact ? COMPACT : ENGINE;
}

/* ---- chosen scenarios ------------------------------------------------------------------------ */

/* Only so many ranks share a stack, if the job is not for compact ranks. */
Test(quick, every_feature_finds_its_layout, .init = folder_enter, .fini = folder_leave)
{
    static const char plan[] = "round,arrivals\n0,2\n1,200\n2,2\n3,9\n";
    static const struct {
        enum verdict verdict;
        const char *collective, *rest;
    } cases[] = {
        {COMPACT, "kind: sync", ""},
        {COMPACT, "kind: pipe-sgd", "costs: {preset: fflib-daint}"},
        {COMPACT, "kind: majority, max_staleness: 1", "platform: {preset: h100-ndr}"},
        {COMPACT, "kind: drop-compute", ""},
        {ENGINE, "kind: solo, result: in-order", ""},
        {ENGINE, "kind: solo, flush: true", "output: {messages: true}"},
        {ENGINE, "kind: solo, policy: plan", ""},
        {ENGINE, "kind: solo, buckets: 2, overlap: true", ""},
        {ENGINE, "kind: solo, payload: real", "costs: {progress: shared}"},
        {ENGINE, "kind: solo, model_sync_period: 2", "barrier: true"},
        {ENGINE, "kind: quorum, arrivals: 50%, grace: 5us", ""},
        {ENGINE, "kind: backup-workers, cancel: true", ""},
        {ENGINE, "kind: local-sgd, every: 2", "platform: {message_delay: 1us}"},
        {ENGINE, "kind: d-psgd", ""},
        {ENGINE, "kind: hierarchical-sgd, levels: 1x2/2xall", ""},
    };
    file_write("plan.csv", plan, strlen(plan));
    for (size_t i = 0; i < countof(cases); i++)
        cr_expect(
            compare("format: 2\nranks: %d\nsteps: 4\ncollective: {bytes: 512, %s}\n" BUSY "\n%s\n",
                    PCS_OWN_STACKS_MAX + 8, cases[i].collective, cases[i].rest) == cases[i].verdict,
            "%s", cases[i].collective);
    cr_expect(compare("{format: 2, ranks: %d, steps: 3, collective: {kind: solo}, " BUSY
                      ", train: {model: softmax, dimensions: 4, batch: 512, points: 512}}",
                      PCS_OWN_STACKS_MAX + 1) == ENGINE);
}

static void compare_schedules(int first_ranks, int last_ranks)
{
    for (int ranks = first_ranks; ranks <= last_ranks; ranks++)
        for (int i = 0; i < PCOLL_SCHEDULE_LAST; i++)
            cr_expect(compare("{format: 2, ranks: %d, steps: 3, platform: {ranks_per_node: %d}, "
                              "collective: {kind: %s, bytes: 4000004, schedule: %s}, " BUSY "}",
                              ranks, 1 + ranks % 3, ranks % 2 ? "solo" : "sync",
                              pcs_schedule_name((enum pcs_schedule)i)) == COMPACT);
}

Test(quick, every_schedule_is_compact)
{
    compare_schedules(2, 15);
}

Test(thousand, every_schedule_is_compact)
{
    compare_schedules(16, 100);
}

/* The helper of rank 1 hears of nothing but its end, whose events meet the last block's instant. */
Test(quick, agree_on_a_helper_without_work)
{
    cr_expect(compare("{format: 2, ranks: 2, steps: 6, seed: 747676, placement: random, "
                      "platform: {preset: edr-fat-tree}, collective: {kind: majority, bytes: 0, "
                      "schedule: rabenseifner, max_staleness: 1, late: replace}, " BUSY
                      "}") == COMPACT);
}

/* Only so many ranks make them look ahead, at events with equal dates and at others. */
Test(quick, agree_on_many_ranks)
{
    cr_expect(compare("{format: 2, ranks: 1100, steps: 1, platform: {model: flat}, "
                      "collective: {kind: sync, bytes: 512}}") == COMPACT);
    cr_expect(compare("{format: 2, ranks: 1100, steps: 2, platform: {preset: edr-fat-tree, "
                      "taper: 4}, placement: random, collective: {kind: solo, bytes: 1MiB}, " BUSY
                      "}") == COMPACT);
}

/* ---- random scenarios ------------------------------------------------------------------------ */

#define ONE_OF(...) one_of(rng, (const char *const[]){__VA_ARGS__, nullptr})

static const char *one_of(gsl_rng *rng, const char *const *words)
{
    int n = 0;
    while (words[n])
        n++;
    return words[below(rng, n)];
}

/* Most draws have a helper, which signals can interrupt. */
static void draw_collective(gsl_rng *rng, FILE *out)
{
    fprintf(out, "collective: {bytes: %s",
            ONE_OF("0", "20", "512", "12KiB", "256KiB", "1MiB", "16MiB"));
    fprintf(out, ", schedule: %s",
            ONE_OF("auto", "auto", "ring", "swing", "two-level", "mixed-radix", "rabenseifner"));
    if (below(rng, 3) == 0) {
        fprintf(out, ", kind: %s}\n", ONE_OF("sync", "pipe-sgd", "pipe-sgd, flush: false"));
        return;
    }
    fprintf(out, ", kind: %s",
            ONE_OF("solo", "solo", "majority", "quorum, arrivals: 30%", "quorum, arrivals: 80%"));
    fputs(ONE_OF("", "", ", sync_period: 3", ", max_staleness: 1"), out);
    fprintf(out, "%s}\n", ONE_OF("", "", ", late: drop", ", late: replace"));
}

/* Closely spaced arrivals let tokens meet the blocks of a round. */
static void draw_scenario(gsl_rng *rng, FILE *out)
{
    fprintf(out, "format: 2\nsteps: 6\nseed: %d\n", below(rng, 1000000));
    fprintf(out, "ranks: %s\n", ONE_OF("2", "3", "5", "8", "8", "13", "16", "24", "32", "35"));
    fprintf(out, "placement: %s\n", ONE_OF("block", "random"));
    fprintf(out, "platform: {%s}\n",
            ONE_OF("preset: cray-xc", "preset: cray-xc, groups: 2, blue_links: 2",
                   "preset: edr-fat-tree", "preset: edr-fat-tree, taper: 16", "model: flat",
                   "preset: lumi-like", "preset: h100-ndr", "model: flat, scale: 64",
                   "model: fat-tree, routing: adaptive, taper: 2, ranks_per_node: 4"));
    fprintf(out, "workload: {compute: %s}\n",
            ONE_OF("0s", "{distribution: lognormal, median: 10ms, sigma: 0.45}",
                   "{distribution: exponential, mean: 20us}",
                   "{distribution: exponential, mean: 2us}",
                   "{distribution: uniform, min: 100us, max: 104us}",
                   "{distribution: linear-skew, step: 1us}"));
    fprintf(out, "costs: {%s}\n",
            ONE_OF("", "", "preset: ideal", "preset: fflib-daint", "notice: 0s", "notice: 5us"));
    draw_collective(rng, out);
}

/* Some draws contradict themselves. They are refused, and do not count. */
static void compare_drawn(unsigned long seed, int scenarios)
{
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    gsl_rng_set(rng, seed);
    for (int n = 0; n < scenarios;) {
        char text[1024];
        FILE *out = fmemopen(text, sizeof text, "w");
        cr_assert(out != nullptr);
        draw_scenario(rng, out);
        cr_assert(fclose(out) == 0);
        const enum verdict verdict = compare("%s", text);
        cr_assert(verdict != ENGINE, "%s", text);
        n += verdict == COMPACT;
    }
    gsl_rng_free(rng);
}

Test(quick, agree_on_random_scenarios)
{
    compare_drawn(1, 300);
}

Test(thousand, agree_on_random_scenarios)
{
    compare_drawn(2, 5000);
}
