/*
 * What the loader records in its one walk: the origin of each value, and the unused keys.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/scenario/load.h"

static int load(struct pcs_document *document, const char *text, const char *setting,
                struct pcs_load_context context, struct pcs_scenario *scenario)
{
    struct pcs_error error;
    struct pcs_node *root = pcs_document_parse(document, "job", text, &error);

    cr_assert(root && pcs_scenario_set(document, root, setting, &error) == 0, "%s", error.text);
    return pcs_scenario_load_tree(document, root, context, scenario, &error);
}

Test(origins, are_recorded_for_each_key)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_scenario s;

    cr_assert(zero(int, load(&document,
                             "{format: 1, ranks: 4, platform: edr-fat-tree, "
                             "collective: {kind: solo, bytes: 8, grace: 1ms}}",
                             "collective.kind=sync", (struct pcs_load_context){}, &s)));
    cr_expect(eq(int, pcs_origin_of(&s, "steps"), PCS_ORIGIN_DEFAULT));
    cr_expect(eq(int, pcs_origin_of(&s, "collective.grace"), PCS_ORIGIN_DEFAULT));
    cr_expect(eq(int, pcs_origin_of(&s, "collective.in_place"), PCS_ORIGIN_FORMAT));
    cr_expect(eq(int, pcs_origin_of(&s, "platform.model"), PCS_ORIGIN_PRESET));
    cr_expect(eq(int, pcs_origin_of(&s, "ranks"), PCS_ORIGIN_FILE));
    cr_expect(eq(int, pcs_origin_of(&s, "collective.kind"), PCS_ORIGIN_OVERRIDE));
    pcs_scenario_fini(&s);
}

Test(origins, one_walk_finds_all_unused_keys)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_unused_key *unused = nullptr;
    struct pcs_scenario s;

    cr_assert(zero(int, load(&document,
                             "{ranks: 4, collective: {kind: sync, bytes: 8, tau: 2, grace: 1ms}}",
                             "train.rate=1", (struct pcs_load_context){.unused = &unused}, &s)));
    for (const char **path =
             (const char *[]){"train.rate", "collective.grace", "collective.tau", nullptr};
         *path; path++, unused = unused->next)
        cr_assert(unused && unused->is_refused && strcmp(unused->path, *path) == 0, "%s", *path);
    cr_expect(zero(ptr, unused));
    pcs_scenario_fini(&s);
}

Test(origins, users_cannot_write_the_keys_of_a_migration)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_scenario s;

    cr_expect(
        eq(int,
           load(&document,
                "{format: 1, ranks: 4, collective: {kind: sync, bytes: 8}, " PCS_KEY_OF_UPDATES
                ": true}",
                "seed=2", (struct pcs_load_context){}, &s),
           -1));
}
