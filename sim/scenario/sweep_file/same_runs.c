/*
 * Loading every combination of a large sweep twice more would delay its start. The two forms differ
 * only in how single values are written, and in the order of the options and the axes. It is
 * therefore enough to load each value once, and each combination of those axes that share a section
 * with an option.
 */
#include "sim/scenario/sweep_file/same_runs.h"

#include <string.h>

#include "sim/base/text/dictionary.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/yaml/yaml_reuse.h"
#include "sim/scenario/keys/key.h"

/* This many combinations at the start are loaded in any case. */
#define ALWAYS_LOADED 64
#define OTHER_RUNS "a single file would give other runs"

static bool meets_option(const struct pcs_sweep *sweep, int axis)
{
    const char *key = pcs_sweep_key(sweep, axis);

    for (int i = 0; i < sweep->overrides_n; i++) {
        struct pcs_phrase option = {""};
        pcs_phrase_add(&option, "%.*s", (int)strcspn(sweep->overrides[i], "="),
                       sweep->overrides[i]);
        if (strncmp(key, option.text, strcspn(key, ".")) == 0 ||
            pcs_key_displaces(key, option.text) || pcs_key_displaces(option.text, key))
            return true;
    }
    return false;
}

/** @return whether the combination has to be loaded */
static bool is_new(const struct pcs_sweep *sweep, uint64_t index, struct pcs_dictionary *seen)
{
    const int seen_n = seen->n;
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string together = {};

    pcs_string_add(&together, "with options:");
    for (int axis = 0; axis < sweep->axes_n; axis++) {
        char value[32];
        snprintf(value, sizeof value, "%p", (const void *)pcs_sweep_node(sweep, index, axis));
        const int number = pcs_dictionary_add_text(seen, value);
        if (meets_option(sweep, axis))
            pcs_string_add(&together, " %d", number);
    }
    pcs_dictionary_add_text(seen, pcs_string_text(&together));
    return seen->n > seen_n || index / sweep->repeat < ALWAYS_LOADED;
}

static int find_id(const struct pcs_sweep *sweep, uint64_t index, char id[PCS_RUN_ID_LENGTH + 1],
                   struct pcs_error *error)
{
    [[gnu::cleanup(pcs_scenario_fini)]] struct pcs_scenario scenario = {};

    if (pcs_sweep_scenario(sweep, index, &scenario, error) < 0)
        return -1;
    pcs_scenario_run_id(&scenario, id);
    return 0;
}

static int compare_one(const struct pcs_sweep *sweep, const struct pcs_sweep *copy, uint64_t index,
                       struct pcs_dictionary *seen, struct pcs_error *error)
{
    char id[PCS_RUN_ID_LENGTH + 1], copy_id[PCS_RUN_ID_LENGTH + 1];
    const bool is_excluded = pcs_sweep_is_excluded(sweep, index);

    if (is_excluded != pcs_sweep_is_excluded(copy, index))
        return pcs_error_set(error, OTHER_RUNS);
    if (is_excluded || !is_new(sweep, index, seen))
        return 0;
    if (find_id(sweep, index, id, error) < 0)
        return -1;
    if (find_id(copy, index, copy_id, error) == 0 && strcmp(id, copy_id) == 0)
        return 0;
    return pcs_error_set(
        error, "%s",
        sweep->overrides_n > 0
            ? "its options would give other runs under `set`, where a varied section overrides them"
            : OTHER_RUNS);
}

static void set_source(struct pcs_node *node, const struct pcs_source *source)
{
    node->place.source = source;
    for (node = node->children; node; node = node->next)
        set_source(node, source);
}

int pcs_sweep_check_same_runs(const struct pcs_sweep *sweep, const char *text, const char *path,
                              struct pcs_error *error)
{
    const struct pcs_source file = {.name = path, .has_places = true};
    struct pcs_sweep copy = {.repeat = 1,
                             .cache = sweep->cache,
                             .is_as_stored = true,
                             .author = pcs_sweep_has_former_meanings(sweep)
                                           ? PCS_SWEEP_OF_RELEASE_1
                                           : PCS_SWEEP_OF_RELEASE_2};
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary seen = {};

    if (strlen(text) > PCS_YAML_BYTES_MAX)
        return pcs_error_set(error, "a single file would be too large to read");
    struct pcs_node *root = pcs_document_parse(&copy.document, path, text, error);
    if (root)
        set_source(root, &file);
    int rc = root ? pcs_sweep_read_tree(&copy, root, NULL, error) : -1;
    for (uint64_t index = 0; rc == 0 && index < sweep->count; index += sweep->repeat)
        rc = compare_one(sweep, &copy, index, &seen, error);
    copy.cache = NULL; /* It was borrowed. */
    pcs_sweep_fini(&copy);
    return rc;
}
