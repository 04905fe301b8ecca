/*
 * Nested delay models in scenarios: their text, overrides inside them, nodes, errors and notices.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include <stdcountof.h>
#include <string.h>

#include "sim/base/text/growing_string.h"
#include "tests/helpers/scenario_file.h"

#define ONE "{distribution: constant, value: 1s}"
#define DELAY(model) SMALL "workload: {delay: " model "}\n"
#define OF_ONE(start) DELAY("{distribution: " start ", of: " ONE "}")
#define BY_NODE "delay: {distribution: shared, ranks: node, of: " ONE "}"

TestSuite(nested_text, .init = folder_enter, .fini = folder_leave);

static void expect_refusal(const char *text, const char *override, const char *message)
{
    struct pcs_scenario scenario;
    struct pcs_error error = {.text = ""};

    cr_assert(eq(int, text_load(text, (const char *[]){override, NULL}, &scenario, &error), -1),
              "%s", text);
    cr_expect(strstr(error.text, message) != NULL, "%s", error.text);
}

static void expect_printed(const char *text, const char *override, const char *part)
{
    char *canonical = text_canonical(text, (const char *[]){override, NULL});

    cr_expect(strstr(canonical, part) != NULL, "%s", canonical);
    free(canonical);
}

Test(nested_text, equal_selections_are_printed_alike)
{
    expect_printed(OF_ONE("where, ranks: [3, 0, 1]"), NULL, "where, ranks: \"0-1,3\", of:");
    expect_printed(OF_ONE("where, ranks: '3 , 0 - 1,1'"), NULL, "where, ranks: \"0-1,3\", of:");
    expect_printed(OF_ONE("where, steps: [20-, 10-30], ranks: all"), NULL,
                   "where, steps: 10-, of:");
    expect_printed(OF_ONE("where, ranks: 12.5 %"), NULL, "where, ranks: 12.5%, of:");
    expect_printed(OF_ONE("shared, steps: 100"), NULL, "shared, ranks: 1, steps: 100, of:");
}

Test(nested_text, errors_name_the_place_and_the_cause)
{
    static const char *const cases[][2] = {
        {OF_ONE("where, ranks: 0-1,3"), "s.yaml:3:52: workload.delay: a comma inside { }"},
        {OF_ONE("where, ranks: 3-1"), "ranks: \"3-1\": a range that ends before it begins"},
        {OF_ONE("where, ranks: [0, x]"), "s.yaml:3:52: workload.delay.ranks: \"x\": not a number"},
        {OF_ONE("where, ranks: -1"), "not a number or a range"},
        {OF_ONE("where, ranks: []"), "an empty list"},
        {OF_ONE("where, ranks: 101%"), "not between 0% and 100%"},
        {OF_ONE("where, ranks: nan%"), "not between 0% and 100%"},
        {OF_ONE("where, steps: 50%"), "not a number or a range"},
        {OF_ONE("where, steps: 99999999999999999999999"), "too large"},
        {OF_ONE("shared, ranks: 0"), "too small"},
        {OF_ONE("shared, steps: node"), "expected the steps in a block"},
        {OF_ONE("correlated, correlation: 0.5"), "neither a continuous distribution"},
        {OF_ONE("correlated, correlation: 1"), "not below 1"},
        {OF_ONE("correlated, correlation: -0.5"), "expected a number from 0 to below 1"},
        {DELAY("{distribution: shared, of: {distribution: scale, factor: 2, of: "
               "{distribution: random-k, k: 1, value: 1s}}}"),
         "depends on real ranks or steps"},
        {DELAY("{distribution: bernoulli, probability: 1, value: {distribution: uniform}}"),
         "workload.delay.value.low is missing"},
        {DELAY("{distribution: bernoulli, probability: 1, value: [1s]}"), "or a delay model"}};

    for (size_t i = 0; i < countof(cases); i++)
        expect_refusal(cases[i][0], NULL, cases[i][1]);
}

Test(nested_text, an_override_reaches_into_a_sum)
{
    static const char text[] =
        DELAY("{distribution: sum, of: [" ONE ", {distribution: where, of: " ONE "}]}");

    expect_printed(text, "workload.delay.of.1.of.value=2s", "value: 2s}}]");
    expect_printed(text, "workload.delay.of[1].ranks=1-2", "where, ranks: 1-2,");
    expect_printed(text, "workload.delay.of[0]={distribution: exponential, mean: 3s}",
                   "[{distribution: exponential, mean: 3s}, {distribution: where");
    expect_refusal(text, "workload.delay.of.2.value=2s", "expected a number from 0 to 1");
    expect_refusal(text, "workload.delay.of.value=2s", "expected a number from 0 to 1");
}

/** @return a model of @p levels mappings, after @p start */
static struct pcs_string nest(const char *start, int levels)
{
    struct pcs_string text = {};

    pcs_string_add(&text, "%s", start);
    for (int i = 1; i < levels; i++)
        pcs_string_add(&text, "{distribution: where, of: ");
    pcs_string_add(&text, ONE "%.*s", levels - 1, "}}}}}}}}}}}}}}}}");
    return text;
}

Test(nested_text, the_deepest_model_loads_back_and_a_deeper_one_is_refused)
{
    struct pcs_string deepest = nest("workload.delay=", 14), deeper = nest("workload.delay=", 15);
    char *once = text_canonical(SMALL, (const char *[]){pcs_string_text(&deepest), NULL});
    char *twice = text_canonical(once, NULL);

    cr_expect(eq(str, once, twice));
    expect_refusal(SMALL, pcs_string_text(&deeper),
                   "nested too deeply; expected at most 14 levels");
    free(once);
    free(twice);
    pcs_string_fini(&deepest);
    pcs_string_fini(&deeper);
}

Test(nested_text, a_selection_that_matches_nothing_gets_a_notice)
{
    static const char *const cases[][2] = {
        {OF_ONE("where, ranks: 4-"), "workload.delay.ranks matches none of the ranks 0 to 3"},
        {DELAY("{distribution: sum, of: [" ONE ", {distribution: where, steps: 64, of: " ONE "}]}"),
         "workload.delay.of[1].steps matches none of the steps 0 to 63"},
        {OF_ONE("where, ranks: 3-9, steps: 63-"), NULL}};

    for (size_t i = 0; i < countof(cases); i++) {
        struct pcs_scenario s;
        struct pcs_error error;
        cr_assert(
            eq(int, text_load(cases[i][0], (const char *[]){"format=1", NULL}, &s, &error), 0));
        cr_expect(cases[i][1] ? s.left_out && strstr(s.left_out, cases[i][1]) : !s.left_out, "%zu",
                  i);
        pcs_scenario_fini(&s);
    }
}

Test(nested_text, nodes_follow_the_platform)
{
    static const char hosts[] = "nid3\nnid2\nnid3\nnid0\n";
    static const char *const cases[][2] = {
        {"workload: {" BY_NODE "}", "0123"},
        {"workload: {" BY_NODE "}\nplatform: {model: aries, ranks_per_node: 3}\nplacement: random",
         "0001"},
        {"workload: {" BY_NODE
         "}\nplatform: {model: aries, placement_file: hosts}\nplacement: file",
         "0102"},
        {"workload: {" BY_NODE
         ", per: replica}\nreplica_gpus: 4\nplatform: {model: aries, ranks_per_node: 8}",
         "0011"},
        {"workload: {" BY_NODE
         ", per: gpu}\nreplica_gpus: 2\nplatform: {model: aries, ranks_per_node: 4}",
         "00001111"},
        {"workload: {" BY_NODE
         ", per: gpu}\nreplica_gpus: 4\nplatform: {model: aries, ranks_per_node: 2}",
         "0011223344556677"}};

    file_write("hosts", hosts, sizeof hosts - 1);
    for (size_t i = 0; i < countof(cases); i++) {
        struct pcs_scenario s;
        struct pcs_error error;
        char text[512], nodes[32] = "";
        snprintf(text, sizeof text, SMALL "%s\n", cases[i][0]);
        cr_assert(eq(int, text_load(text, NULL, &s, &error), 0), "%s", error.text);
        for (int k = 0; k < s.ranks * pcs_drawn_gpus(&s); k++)
            nodes[k] = (char)('0' + pcs_drawn_node(&s, k));
        cr_expect(strcmp(nodes, cases[i][1]) == 0, "%s: %s", cases[i][0], nodes);
        pcs_scenario_fini(&s);
    }
}
