/*
 * Anchors, aliases and merge keys: their meaning, their limits, and seeded random documents.
 */
#include "sim/base/yaml/yaml.h"

#include <stdcountof.h>
#include <string.h>

#include <criterion/criterion.h>
#include <gsl/gsl_rng.h>

#include "sim/base/text/growing_string.h"
#include "tests/fuzz/fuzz.h"

static void expect_same(const char *text, const char *expanded)
{
    struct pcs_document document = {};
    struct pcs_error error;
    const struct pcs_node *a = pcs_document_parse(&document, "text", text, &error);
    const struct pcs_node *b = pcs_document_parse(&document, "expanded", expanded, &error);

    cr_expect(a && b && pcs_node_equals(a, b), "%s", text);
    pcs_document_fini(&document);
}

/** @param message  a part of the refusal, or "accepted" */
static void expect_outcome(const char *text, const char *message)
{
    struct pcs_document document = {};
    struct pcs_error error;
    const char *got = pcs_document_parse(&document, "text", text, &error) ? "accepted" : error.text;

    cr_expect(strstr(got, message), "%.200s: %s", text, got);
    pcs_document_fini(&document);
}

/** In @p item, %d stands for its number. */
static void expect_repeated(const char *start, const char *item, int n, const char *end,
                            const char *message)
{
    const char *number = strstr(item, "%d");
    struct pcs_string text = {};

    pcs_string_add(&text, "%s", start);
    for (int i = 0; i < n; i++) {
        if (number)
            pcs_string_add(&text, "%.*s%d", (int)(number - item), item, i);
        pcs_string_add(&text, "%s", number ? number + 2 : item);
    }
    pcs_string_add(&text, "%s", end);
    expect_outcome(pcs_string_text(&text), message);
    pcs_string_fini(&text);
}

Test(yaml, aliases)
{
    expect_same("[&a {x: &b [1]}, *a, *b]", "[{x: [1]}, {x: [1]}, [1]]");
    expect_same("[&a 1, *a, &a 2, *a]", "[1, 1, 2, 2]");
    expect_same("[&a [&a 1, *a], *a]", "[[1, 1], 1]");
    expect_same("{&k x: &v y, *v : *k}", "{x: y, y: x}");
    expect_same("x: &a\n  1\ny: *a", "{x: 1, y: 1}");
}

Test(yaml, merges)
{
    expect_same("{x: 1, <<: {x: 2, y: 2, z: 2}, z: 1}", "{x: 1, y: 2, z: 1}");
    expect_same("[&a {x: 1}, {<<: [*a, {x: 2, y: 2}]}]", "[{x: 1}, {x: 1, y: 2}]");
    expect_same("[{<<: &a {<<: {x: 1}, y: 1}, x: 2}, *a]", "[{y: 1, x: 2}, {x: 1, y: 1}]");
    expect_same("{<<: {x: {y: 1}}, x: {z: 1}}", "{x: {z: 1}}");
    expect_same("{'<<': 1, <<: {x: <<}}", "{'<<': 1, x: '<<'}");
    expect_same("{<<: []}", "{}");
}

Test(yaml, a_merge_keeps_quotes)
{
    struct pcs_document document = {};
    struct pcs_error error;
    const struct pcs_node *root =
        pcs_document_parse(&document, "text", "<<: {quoted: 'null', plain: null}", &error);

    cr_assert_not_null(root);
    cr_expect_not(pcs_node_is_null(pcs_node_at(root, "quoted")));
    cr_expect(pcs_node_is_null(pcs_node_at(root, "plain")));
    pcs_document_fini(&document);
}

Test(yaml, refusals)
{
    expect_outcome("[*a, &a 1]", "expected &a before it");
    expect_outcome("[&a 1, &a [*a]]", "inside the value");
    expect_outcome("&a {<<: *a}", "inside the value");
    expect_outcome("{<<: [[{x: 1}]]}", "<<: a list");
    expect_outcome("{<<: {}, <<: {}}", "[*a, *b]");
    expect_outcome("{&k x: 1, *k : 2}", "twice");
    expect_outcome("&a !!str 1", "a tag");
    expect_outcome("x: &a 1\n\n  2", "expected one line");
}

#define DEEP "&a {x: [[[[[[[[[[[[[[1]]]]]]]]]]]]]]}" /* 15 levels */

Test(yaml, limits_count_the_expanded_document)
{
    expect_outcome("[" DEEP ", *a, {<<: *a}, {<<: [*a]}]", "accepted");
    expect_outcome("[" DEEP ", [*a]]", "nested too deeply");
    expect_outcome("[" DEEP ", [{<<: [*a]}]]", "nested too deeply");
    expect_repeated("", "{<<: ", 100, "", "nested too deeply");
    expect_repeated("- &a0 []\n", "- &a0 [&b%d []]\n", 1000, "- *b999", "accepted");
    expect_repeated("- &a []\n", "- &b [*a,*a,*a,*a,*a]\n- &a [*b,*b,*b,*b,*b]\n", 5, "",
                    "too large");
    expect_repeated("[&a ", "x", 400000, ", *a]", "accepted");
    expect_repeated("[&a ", "x", 400000, ", *a, *a]", "too large");
    expect_repeated("[", "1,", (1 << 19) - 1, "]", "accepted");
    expect_repeated("{", "k%d: 1, ", 256, "<<: {k0: 2}}", "accepted");
    expect_repeated("{", "k%d: 1, ", 256, "<<: {x: 2}}", "too many keys");
}

static void add_random_value(gsl_rng *rng, int levels, struct pcs_string *text)
{
    static const char *const leaves[] = {"*a ", "*a ", "*b ", "*b ", "{}", ".5", "+5.", "&b ~"};
    static const char *const keys[] = {"x: ", "<<: ", "y: ", "'<<': ", "z: "};
    static const char *const anchors[] = {"", "", "", "", "", "&a ", "&b "};

    if (levels == 0 || gsl_rng_uniform(rng) < 0.3) {
        pcs_string_add(text, "%s", leaves[gsl_rng_uniform_int(rng, 8)]);
        return;
    }
    const bool is_list = gsl_rng_uniform(rng) < 0.3;
    pcs_string_add(text, "%s%c", anchors[gsl_rng_uniform_int(rng, 7)], is_list ? '[' : '{');
    for (size_t i = 0; i < countof(keys); i++) {
        if (gsl_rng_uniform(rng) < 0.6)
            continue;
        pcs_string_add(text, "%s", is_list ? "" : keys[i]);
        add_random_value(rng, levels - 1, text);
        pcs_string_add(text, ", ");
    }
    pcs_string_add(text, "%c", is_list ? ']' : '}');
}

Test(yaml, random_documents)
{
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    struct pcs_string text = {};

    gsl_rng_set(rng, 1);
    for (int i = 0; i < 5000; i++) {
        pcs_string_set(&text, "- &a {x: [[[[[[[[[[[[1]]]]]]]]]]]]}\n- &b {y: [2]}\n- ");
        add_random_value(rng, 4, &text);
        LLVMFuzzerTestOneInput((const uint8_t *)text.bytes, text.length);
        const size_t damaged = gsl_rng_uniform_int(rng, text.length);
        text.bytes[damaged] = (char)gsl_rng_uniform_int(rng, 256);
        LLVMFuzzerTestOneInput((const uint8_t *)text.bytes, text.length);
    }
    pcs_string_fini(&text);
    gsl_rng_free(rng);
}
