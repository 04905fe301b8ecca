#include "sim/scenario/keys/endings.h"

#include <string.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"
#include "sim/base/text/dictionary.h"
#include "sim/migrate/scenario.h"

static bool is_whole(const char *key, const char *word)
{
    static const char section[] = "collective.";

    return strcmp(key, word) == 0 ||
           (pcs_starts_with(key, section) && strcmp(key + strlen(section), word) == 0);
}

static bool ends_in(const char *key, const char *word)
{
    while (key && strcmp(key, word) != 0) {
        key = strchr(key, '.');
        key = key ? key + 1 : nullptr;
    }
    return key;
}

static bool is_meant(const struct pcs_named_key *key, const char *word)
{
    return ends_in(key->key, word) || ends_in(key->name, word) ||
           (strcmp(key->key, "collective.bytes") == 0 && strcmp(word, "gradient") == 0);
}

int pcs_ending_find(const struct pcs_named_key *keys, int n, const char *word,
                    struct pcs_error *error)
{
    struct pcs_phrase earlier = {""};
    int found = n;

    for (int i = 0; i < n; i++) {
        if (is_whole(keys[i].key, word))
            return i;
    }
    for (int i = 0; i < n; i++) {
        if (!is_meant(&keys[i], word))
            continue;
        if (found < n)
            pcs_phrase_list(&earlier, keys[found].key, false);
        found = i;
    }
    return *earlier.text
               ? pcs_error_set(error, "%s is ambiguous; expected a whole key, such as %s or %s",
                               pcs_quote(word).text, earlier.text, keys[found].key)
               : found;
}

bool pcs_path_is_known(const char *path)
{
    const struct pcs_key *key = pcs_key_containing(path);

    if (key && key->type->tree == PCS_NODE_MAPPING && path[key->length] == '.')
        return true;
    return pcs_key_find(pcs_migrate_key_name(path)) || pcs_key_is_section(path) ||
           strcmp(path, "format") == 0;
}

/** @return whether the scenario has a value for the key even if it states none */
static bool is_in_use(const struct pcs_key *key, const struct pcs_yaml_keys *stated)
{
    const size_t section = strcspn(key->path, ".") + 1;
    bool has_section = key->applies == PCS_ALWAYS;

    for (int i = 0; i < stated->items_n; i++)
        has_section |= strncmp(stated->items[i].path, key->path, section) == 0;
    return has_section && !key->is_optional;
}

/** An ending is looked for in ever wider circles of keys. */
enum circle { VARIED, IN_USE, ALL, CIRCLES };

/** A word such as "compute.max" may lead into a mapping that does not have that member yet. */
static void list_paths(const char *word, const struct pcs_yaml_keys *stated, enum circle circle,
                       struct pcs_dictionary *paths)
{
    const char *member = word + strcspn(word, ".");

    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        const bool is_inside = key->type->tree == PCS_NODE_MAPPING && *member;
        if (circle == ALL || is_whole(key->path, word) ||
            (circle == IN_USE && (is_inside || is_in_use(key, stated))))
            pcs_dictionary_add_text(paths,
                                    pcs_path("%s%s", key->path, is_inside ? member : "").text);
    }
    for (int i = 0; i < stated->items_n; i++) {
        const struct pcs_yaml_key *one = &stated->items[i];
        if (circle == VARIED ? strcmp(one->text, PCS_VARIED) == 0 : pcs_path_is_known(one->path))
            pcs_dictionary_add_text(paths, one->path);
    }
}

/** @return 1 if the path has been replaced, 0 if no key fits, or -1 with @p error */
static int replace(struct pcs_phrase *path, const struct pcs_yaml_keys *stated, enum circle circle,
                   struct pcs_error *error)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary paths = {};

    list_paths(path->text, stated, circle, &paths);
    [[gnu::cleanup(pcs_free)]] struct pcs_named_key *keys = PCS_NEW(struct pcs_named_key, paths.n);
    for (int i = 0; i < paths.n; i++)
        keys[i].key = pcs_dictionary_key(&paths, i);
    const int found = pcs_ending_find(keys, paths.n, path->text, error);
    if (found < 0 || found == paths.n)
        return found < 0 ? -1 : 0;
    *path = (struct pcs_phrase){""};
    pcs_phrase_add(path, "%s", keys[found].key);
    return 1;
}

int pcs_ending_complete(struct pcs_phrase *path, const struct pcs_yaml_keys *stated,
                        struct pcs_place place, struct pcs_error *error)
{
    struct pcs_error cause;
    int rc = pcs_path_is_known(path->text);

    for (enum circle circle = 0; rc == 0 && circle < CIRCLES; circle++)
        rc = replace(path, stated, circle, &cause);
    return rc < 0 ? pcs_error_at(error, place, "%s", cause.text) : 0;
}
