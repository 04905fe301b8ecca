/*
 * The table of keys: its order, its words, and what kinds set in it.
 */
#include "sim/scenario/keys/key_needs.h"

#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/scenario/costs.h"
#include "tests/helpers/scenario_file.h"

TestSuite(keys, .init = folder_enter, .fini = folder_leave);

/* The documentation names every key. */
Test(keys, keys_are_described_and_documented)
{
    FILE *file = fopen(PCS_SOURCE_DIR "/docs/reference/scenario-keys.md", "r");
    static char text[100000];

    cr_assert(ne(ptr, file, NULL));
    text[fread(text, 1, sizeof text - 1, file)] = '\0';
    fclose(file);
    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        const struct pcs_phrase allowed = pcs_key_allowed(key);
        char marked[64];
        snprintf(marked, sizeof marked, "`%s`", key->path);
        cr_expect(ne(ptr, strstr(text, marked), NULL), "%s", key->path);
        cr_expect(eq(ptr, (void *)pcs_key_find_in("", key->path), (void *)key), "%s", key->path);
        cr_expect(gt(sz, strlen(key->help), 5), "%s", key->path);
        cr_expect(gt(sz, strlen(allowed.text), 2), "%s", key->path);
        cr_expect(lt(sz, strlen(allowed.text), sizeof allowed.text - 1), "%s is cut", key->path);
        cr_expect(gt(sz, strlen(pcs_key_default(key).text), 0), "%s", key->path);
    }
    for (const struct pcs_costs_preset *p = pcs_costs_presets(); p->costs.preset; p++)
        cr_expect(ne(ptr, strstr(text, p->costs.preset), NULL), "%s", p->costs.preset);
}

/* Whether a key applies is known when its row comes: no value of a row below changes it. */
Test(keys, keys_stand_below_what_they_depend_on)
{
    const struct pcs_scenario first = {.name = NULL};

    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        for (const struct pcs_key *below = key + 1; below->path; below++) {
            struct pcs_scenario changed = first;
            for (const struct pcs_name *name = below->names; name && name->name; name++) {
                if (below->size > sizeof name->value) /* a number with a word for some values */
                    continue;
                pcs_key_set_integer(below, (uint64_t)name->value, &changed);
                cr_expect(eq(int, pcs_key_applies(key, &changed), pcs_key_applies(key, &first)),
                          "%s hangs on %s", key->path, below->path);
            }
        }
    }
}

Test(keys, deciding_keys_fit_into_the_needs_of_a_key)
{
    int n = 0;

    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        n += key->decides;
        for (int i = 0; key->decides && key->names && key->names[i].name; i++)
            cr_expect(lt(int, i, 64), "%s", key->path);
    }
    cr_expect(le(int, n, PCS_DECIDING_KEYS_MAX));
}

Test(keys, traits_agree_with_the_carrier_and_the_start)
{
    for (enum pcs_kind kind = 0; kind < PCS_KINDS_N; kind++) {
        const bool is_global = pcs_kind_has(kind, PCS_HAS_GLOBAL_ROUNDS);
        const struct {
            enum pcs_trait trait;
            bool is_expected;
        } rules[] = {
            {PCS_HAS_DENSE_VALUES, !pcs_kind_is_sparse(kind)},
            {PCS_HAS_SERVERS, pcs_kind_has_servers(kind)},
            {PCS_HAS_OWN_ROUNDS, pcs_kind_has_engine(kind) || pcs_kind_has_servers(kind)},
            {PCS_HAS_LATE_RANKS, is_global && !pcs_kind_waits_for_all(kind)},
        };
        for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
            cr_expect(eq(int, pcs_kind_has(kind, rules[i].trait), rules[i].is_expected),
                      "%s, rule %zu", pcs_kind_name(kind), i);
    }
}

/* What the row of a kind sets is keys with good values. */
Test(keys, kinds_set_keys)
{
    for (int kind = 0; kind < PCS_KINDS_N; kind++) {
        const struct pcs_kind_row *row = pcs_kind_row((enum pcs_kind)kind);
        char text[128], value[PCS_KIND_SETTING_SIZE];
        int settings = 1, keys = 0;
        for (const char *c = row->settings; *c; c++)
            settings += *c == ';';
        for (const struct pcs_key *key = pcs_keys(); key->path; key++)
            keys += pcs_key_of_kind(key, (enum pcs_kind)kind, value);
        cr_expect(eq(int, keys, settings), "%s: %s", row->name, row->settings);
        snprintf(text, sizeof text, "ranks: 4\nsteps: 1000\ncollective: {kind: %s, bytes: 64%s}\n",
                 row->name,
                 row->traits & PCS_HAS_ARRIVALS      ? ", arrivals: 1"
                 : kind == PCS_KIND_HIERARCHICAL_SGD ? ", levels: 2x2/4x4"
                                                     : "");
        free(text_canonical(text, NULL));
    }
}
