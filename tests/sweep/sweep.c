/*
 * Sweep files: what they expand to, and what is refused with which place.
 */
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/scenario/sweep_file/sweep.h"
#include "tests/helpers/scenario_file.h"

TestSuite(sweep, .init = folder_enter, .fini = folder_leave);

#define BASE "scenario: {ranks: 8, collective: {kind: solo, bytes: 4KiB}}\n"

static int sweep_load(const char *text, struct pcs_sweep *sweep, struct pcs_error *error)
{
    file_write("w.yaml", text, strlen(text));
    return pcs_sweep_read(sweep, "w.yaml", error);
}

static void sweep_good(const char *text, struct pcs_sweep *sweep)
{
    struct pcs_error error;

    cr_assert(eq(int, sweep_load(text, sweep, &error), 0), "%s\n%s", error.text, text);
}

static void value_is(const struct pcs_sweep *sweep, uint64_t index, int key, char *expected)
{
    char value[128];

    snprintf(value, sizeof value, "%s", pcs_sweep_value(sweep, index, key));
    cr_assert(eq(str, value, expected), "combination %d, key %d", (int)index, key);
}

Test(sweep, axes_change_in_order_the_first_slowest)
{
    struct pcs_sweep sweep;

    sweep_good(BASE "vary: {ranks: [2, 4], steps: [5, 6, 7]}\nrepeat: 2\n", &sweep);
    cr_assert(eq(u64, sweep.count, 12));
    cr_assert(eq(int, sweep.axes_n, 2));
    value_is(&sweep, 0, 0, "2");
    value_is(&sweep, 0, 1, "5");
    value_is(&sweep, 1, 1, "5"); /* the second seed */
    value_is(&sweep, 2, 1, "6");
    value_is(&sweep, 5, 0, "2");
    value_is(&sweep, 6, 0, "4");
    value_is(&sweep, 11, 1, "7");
    pcs_sweep_fini(&sweep);
}

Test(sweep, scenario_has_the_values_of_its_combination)
{
    struct pcs_sweep sweep;
    struct pcs_scenario scenario;
    struct pcs_error error;

    sweep_good("scenario: {ranks: 8, seed: 5, collective: {kind: solo, bytes: 4KiB}}\n"
               "set: {steps: 9}\nvary: {ranks: [2, 4]}\n"
               "zip: {collective.kind: [solo, quorum], collective.drawn: [~, 2],\n"
               "collective.arrivals: [~, 1]}\n"
               "repeat: 3\n",
               &sweep);
    cr_assert(eq(u64, sweep.count, 12));
    cr_assert(eq(int, pcs_sweep_scenario(&sweep, 11, &scenario, &error), 0), "%s", error.text);
    cr_assert(eq(int, scenario.ranks, 4));
    cr_assert(eq(int, (int)scenario.steps, 9));
    cr_assert(eq(u64, scenario.seed, 7));
    cr_assert(eq(u64, scenario.platform.seed, 7));
    cr_assert(eq(int, scenario.collective.drawn.n, 2));
    pcs_scenario_fini(&scenario);
    /* "~" leaves the key as the scenario has it: solo has no such key. */
    cr_assert(eq(int, pcs_sweep_scenario(&sweep, 0, &scenario, &error), 0), "%s", error.text);
    cr_assert(eq(int, (int)scenario.collective.kind, PCS_KIND_SOLO));
    cr_assert(eq(u64, scenario.seed, 5));
    pcs_scenario_fini(&scenario);
    pcs_sweep_fini(&sweep);
}

Test(sweep, exclusion_needs_all_keys_of_a_rule)
{
    struct pcs_sweep sweep;
    char seen[32] = "";

    sweep_good(BASE "vary: {ranks: [2, 4, 8], steps: [5, 6]}\n"
                    "exclude: [{ranks: [2, 8], steps: 6}, {ranks: 4, steps: 5}]\n",
               &sweep);
    for (uint64_t i = 0; i < sweep.count; i++)
        strcat(seen, pcs_sweep_is_excluded(&sweep, i) ? "x" : ".");
    cr_assert(eq(str, seen, ".xx..x"));
    pcs_sweep_fini(&sweep);
}

Test(sweep, exclusion_knows_no_value_in_all_its_forms)
{
    struct pcs_sweep sweep;

    sweep_good(BASE "vary: {ranks: [~, 4]}\nexclude: [{ranks: null}]\n", &sweep);
    cr_expect(pcs_sweep_is_excluded(&sweep, 0));
    cr_expect(not(pcs_sweep_is_excluded(&sweep, 1)));
    pcs_sweep_fini(&sweep);
}

Test(sweep, relative_names_are_relative_to_the_file_that_has_them)
{
    static const char histogram[] = "1\n2\n";
    static const char base[] =
        "ranks: 2\ncollective: {kind: solo, bytes: 4}\n"
        "workload: {delay: {distribution: empirical, file: b.csv, unit: 1ms}}\n";
    struct pcs_sweep sweep;
    struct pcs_scenario scenario;
    struct pcs_error error;

    cr_assert(eq(int, system("mkdir in"), 0));
    file_write("in/b.yaml", base, strlen(base));
    file_write("in/b.csv", histogram, strlen(histogram));
    file_write("own.csv", histogram, strlen(histogram));
    sweep_good("scenario: in/b.yaml\n"
               "vary: {workload.delay.file: [~, own.csv]}\n",
               &sweep);
    for (uint64_t i = 0; i < 2; i++) {
        int rc = pcs_sweep_scenario(&sweep, i, &scenario, &error);
        cr_assert(eq(int, rc, 0), "%s", error.text);
        pcs_scenario_fini(&scenario);
    }
    pcs_sweep_fini(&sweep);
}

Test(sweep, count_does_not_wrap_around)
{
    struct pcs_sweep sweep;
    char text[1024];

    int length = snprintf(text, sizeof text, BASE "repeat: 1000000\nvary:\n");
    for (int i = 0; i < 45; i++) /* 2^45 * 10^6 > 2^64 */
        length += snprintf(text + length, sizeof text - (size_t)length, "  k%d: [1, 2]\n", i);
    sweep_good(text, &sweep);
    cr_assert(eq(u64, sweep.count, UINT64_MAX));
    pcs_sweep_fini(&sweep);
}

struct bad {
    const char *text;
    const char *error; /* how the message starts */
};

static const struct bad bads[] = {
    {"", "w.yaml:1:1: the file is empty; expected keys and their values"},
    {"- 1\n", "w.yaml:1:1: a list; expected a mapping with the key scenario"},
    {"vary: {ranks: [1]}\n", "w.yaml:1:1: scenario is missing"},
    {BASE "varry: {ranks: [1]}\n", "w.yaml:2:1: unknown key \"varry\"; expected one of scenario"},
    {"scenario: no.yaml\n", "w.yaml:1:11: scenario \"no.yaml\": No such file"},
    {"scenario: [1]\n", "w.yaml:1:11: scenario: a list; expected the name of a file, or a"},
    {BASE "vary: [1]\n", "w.yaml:2:7: vary: a list; expected a mapping of keys to lists"},
    {BASE "vary: {ranks: []}\n", "w.yaml:2:15: an empty list"},
    {BASE "vary: {ranks: 4}\n", "w.yaml:2:15: ranks: a single value; expected a list of values"},
    {BASE "vary: {ranks: }\n", "w.yaml:2:15: ranks: no value; expected a list of values"},
    {BASE "vary: {ranks: [1, 2]}\nzip: {ranks: [1]}\n", "w.yaml:3:7: \"ranks\" varies twice"},
    {BASE "zip: {ranks: [1, 2], steps: [3]}\n", "w.yaml:2:29: 1 values; expected 2, as for ranks"},
    {BASE "zip: {}\n", "w.yaml:2:6: an empty mapping; expected"},
    {BASE "zip: [{}]\n", "w.yaml:2:7: an empty mapping; expected"},
    {BASE "zip: 4\n", "w.yaml:2:6: zip: a single value; expected"},
    {BASE "vary: {ranks: {a: 1}}\n", "w.yaml:2:15: ranks: a mapping; expected a list of values"},
    {BASE "repeat: 0\n", "w.yaml:2:9: repeat: expected a number of seeds from 1"},
    {BASE "repeat: -1\n", "w.yaml:2:9: repeat: expected"},
    {BASE "repeat: 2\nvary: {seed: [1, 2]}\n", "w.yaml:2:9: repeat is there beside a seed"},
    {BASE "vary: {ranks: [1]}\nexclude: {ranks: 1}\n",
     "w.yaml:3:10: exclude: a mapping; expected a list of mappings"},
    {BASE "vary: {ranks: [1]}\nexclude: [{steps: 1}]\n", "w.yaml:3:12: \"steps\" does not vary"},
    {BASE "vary: {ranks: [1]}\nexclude: [{ranks: 2}]\n",
     "w.yaml:3:19: \"2\" is no value of ranks; expected"},
    {BASE "vary: {ranks: [1, 2]}\nexclude: [{ranks: [1, 3]}]\n",
     "w.yaml:3:23: \"3\" is no value of ranks; expected"},
    {BASE "vary: {ranks: [1]}\nexclude: [{}]\n", "w.yaml:3:11: an empty mapping; expected"},
};

Test(sweep, bad_files_are_told_with_their_place)
{
    struct pcs_sweep sweep;
    struct pcs_error error;

    for (size_t i = 0; i < sizeof bads / sizeof *bads; i++) {
        const int rc = sweep_load(bads[i].text, &sweep, &error);
        cr_assert(eq(int, rc, -1), "accepted:\n%s", bads[i].text);
        cr_assert(eq(int, strncmp(error.text, bads[i].error, strlen(bads[i].error)), 0),
                  "%s\ngot:      %s\nexpected: %s", bads[i].text, error.text, bads[i].error);
        pcs_sweep_fini(&sweep);
    }
}

/* What only shows when a combination is loaded. */
static const struct bad combinations[] = {
    {BASE "vary: {rank: [1]}\n", "w.yaml:2:15: unknown key \"rank\" (did you mean ranks?)"},
    {BASE "vary: {ranks: [zero]}\n", "w.yaml:2:16: ranks: \"zero\": not a number; expected"},
    {BASE "set: {ranks: 0}\n", "w.yaml:2:14: ranks: \"0\": too small; expected"},
    {BASE "set: {steps: }\n", "w.yaml:2:14: steps: no value; expected"},
    {"scenario: {ranks: x}\n", "w.yaml:1:19: ranks: \"x\""},
};

Test(sweep, bad_combinations_are_told_with_the_place_of_the_value)
{
    struct pcs_sweep sweep;
    struct pcs_scenario scenario;
    struct pcs_error error;

    for (size_t i = 0; i < sizeof combinations / sizeof *combinations; i++) {
        const struct bad *bad = &combinations[i];
        sweep_good(bad->text, &sweep);
        cr_assert(eq(int, pcs_sweep_scenario(&sweep, 0, &scenario, &error), -1), "%s", bad->text);
        cr_assert(eq(int, strncmp(error.text, bad->error, strlen(bad->error)), 0),
                  "%s\ngot:      %s\nexpected: %s", bad->text, error.text, bad->error);
        pcs_sweep_fini(&sweep);
    }
}
