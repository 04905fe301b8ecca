/*
 * A word is a file of the specs folder, PCOLLSIM_SPECS or the installed platforms/specs; a name
 * with a slash or ending in .yaml or .yml is a file of the user's, relative to the scenario's
 * folder.
 */
#include "sim/scenario/network/cluster.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text/file.h"
#include "sim/scenario/keys/key.h"
#include "sim/scenario/network/cluster_file.h"
#include "sim/scenario/network/cluster_name.h"

static int report_unknown(const struct pcs_node *preset, const char *wrong, struct pcs_error *error)
{
    struct pcs_phrase known = {""};
    struct pcs_words names = {0};

    pcs_cluster_list_presets(&names);
    for (int i = 0; i < names.items_n; i++)
        pcs_phrase_list(&known, names.items[i], false);
    pcs_words_fini(&names);
    return pcs_error_at(error, preset->place,
                        "platform.preset: %s: %s; expected one of %s, or the name of a spec file",
                        pcs_quote(preset->text).text, wrong, known.text);
}

static int merge(struct pcs_document *document, struct pcs_node *root, const struct pcs_node *spec,
                 struct pcs_error *error)
{
    if (pcs_node_expect(spec, PCS_NODE_MAPPING, "keys of platform, such as model", error) < 0 ||
        pcs_keys_check_known(spec, "platform", error) < 0)
        return -1;
    const struct pcs_node *other = pcs_node_at(spec, "preset");
    if (other)
        return pcs_error_at(error, other->key->place,
                            "preset: not in a cluster's own file; expected keys of a model");
    for (const struct pcs_node *child = spec->children; child; child = child->next) {
        struct pcs_phrase path = {"platform."};
        pcs_phrase_add(&path, "%s", child->key->text);
        if (!pcs_node_at(root, path.text) &&
            pcs_node_put(document, root, path.text, child, false, error) < 0)
            return -1;
    }
    return 0;
}

/* Paths, lists, options and delay models are skipped, so that the result owns no memory. Wrong
   values are reported when the scenario's keys are read. */
static struct pcs_platform_spec read_values(const struct pcs_node *spec)
{
    struct pcs_scenario values = {.name = NULL};
    struct pcs_error ignored;

    for (const struct pcs_node *child = spec->children; child && child->key; child = child->next) {
        struct pcs_phrase path = {"platform."};
        pcs_phrase_add(&path, "%s", child->key->text);
        const struct pcs_key *key = pcs_key_find(path.text);
        if (key && key->type != &pcs_key_path && key->type != &pcs_key_name_list &&
            key->type != &pcs_key_cluster && key->type != &pcs_key_delay &&
            key->type != &pcs_key_simgrid_options)
            pcs_key_read(key, child, &values, &ignored);
    }
    return values.platform;
}

int pcs_cluster_read_preset(const char *name, struct pcs_platform_spec *values)
{
    struct pcs_document document = {NULL};
    struct pcs_error ignored;
    char *path = pcs_cluster_preset_file(name);
    const struct pcs_node *spec = path ? pcs_document_read(&document, path, &ignored) : NULL;

    if (spec)
        *values = read_values(spec);
    pcs_document_fini(&document);
    free(path);
    return spec ? 0 : -1;
}

static void keep_name(const char *path, bool is_file, struct pcs_scenario *scenario)
{
    const char *slash = strrchr(path, '/');

    snprintf(scenario->preset_name, sizeof scenario->preset_name, "%s", slash ? slash + 1 : path);
    char *extension = strrchr(scenario->preset_name, '.');
    if (extension && !is_file)
        *extension = '\0';
}

int pcs_cluster_merge(struct pcs_document *document, struct pcs_node *root,
                      struct pcs_scenario *scenario, struct pcs_error *error)
{
    const struct pcs_node *preset = pcs_node_at(root, "platform.preset"), *spec = NULL;
    const char *wrong = "unknown";

    if (!preset || preset->kind != PCS_NODE_SCALAR || !preset->text[0])
        return 0; /* a wrong type is reported with all others */
    const char *name = preset->text;
    const bool is_file = strchr(name, '/') || pcs_cluster_has_spec_extension(name);
    char *path = is_file ? pcs_text_file_find(preset->place.source, name, &wrong)
                         : pcs_cluster_preset_file(name);
    if (!path && !is_file)
        pcs_error_set(error, "out of memory");
    else if (!path || access(path, R_OK) < 0)
        report_unknown(preset, wrong, error);
    else if (pcs_cluster_is_other_file(path))
        pcs_error_at(error, preset->place,
                     "platform.preset: %s: not a spec file; expected keys such as model. For the "
                     "output of a benchmark, `pcollsim platform FILE --check` prints these keys",
                     pcs_quote(name).text);
    else
        spec = pcs_document_read(document, path, error);
    if (spec)
        keep_name(path, is_file, scenario);
    free(path);
    if (!spec || merge(document, root, spec, error) < 0)
        return -1;
    scenario->preset = read_values(spec);
    scenario->has_named_preset = !is_file;
    return 0;
}
