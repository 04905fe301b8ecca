#include "analysis/charts/dependent_keys.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/charts/key_labels.h"

/* ---- finding a parent --------------------------------------------------------------------- */

bool pcs_key_is_partly_set(const struct pcs_dimension *key, const struct pcs_classes *kinds)
{
    for (int g = 0; g < kinds->items_n; g++) {
        if (pcs_dimension_is_set(key, g) != pcs_dimension_is_set(key, kinds->first[kinds->of[g]]))
            return true;
    }
    return false;
}

/** @param parts  of the kinds
 *  @return 1 if a whole part lacks a key that its kind has elsewhere, 0, or -1 when out of memory
 */
static int is_missing_in_part(const struct pcs_dimension *key, const struct pcs_classes *kinds,
                              const struct pcs_classes *parts)
{
    struct {
        bool in_kind, in_part;
    } *is_set = calloc((size_t)parts->n, sizeof *is_set);
    bool is_missing = false;

    if (!is_set)
        return -1;
    for (int g = 0; g < parts->items_n; g++) {
        if (pcs_dimension_is_set(key, g))
            is_set[kinds->of[g]].in_kind = is_set[parts->of[g]].in_part = true;
    }
    for (int g = 0; g < parts->items_n; g++)
        is_missing |= is_set[kinds->of[g]].in_kind && !is_set[parts->of[g]].in_part;
    free(is_set);
    return is_missing;
}

enum evidence { NO_PARENT, OF_OTHER_SECTION, OF_SAME_SECTION, ALWAYS_SET, SELECTOR };

/** Keys that are zipped, or whose combinations were excluded, can look like parents too.
 *  @param varies  the key has several values for one value of the candidate */
static enum evidence weigh(const struct pcs_dimension *candidate, const struct pcs_dimension *key,
                           const struct pcs_classes *kinds, bool varies)
{
    const char *dot = strrchr(candidate->key, '.');
    const size_t section = dot ? (size_t)(dot - candidate->key) : strlen(candidate->key);
    const bool is_number = candidate->is_ordered;

    if (strncmp(key->key, candidate->key, section) != 0 || key->key[section] != '.')
        return varies && !is_number ? OF_OTHER_SECTION : NO_PARENT;
    if (pcs_key_is_partly_set(candidate, kinds))
        return varies && !is_number ? OF_SAME_SECTION : NO_PARENT;
    if (!dot || pcs_chart_is_selector(dot + 1, strlen(dot + 1)))
        return SELECTOR;
    return varies || !is_number ? ALWAYS_SET : NO_PARENT;
}

/** @return an enum evidence, or -1 when out of memory */
static int examine(const struct pcs_dimension *candidate, const struct pcs_dimension *key,
                   const struct pcs_classes *kinds)
{
    struct pcs_classes parts;
    int rc = -1;

    if (pcs_classes_init(&parts, kinds->items_n) == 0 &&
        pcs_classes_split(&parts, &(struct pcs_dimension){.level_of = kinds->of}) == 0 &&
        pcs_classes_split(&parts, candidate) == 0)
        rc = is_missing_in_part(key, kinds, &parts);
    if (rc > 0)
        rc = (int)weigh(candidate, key, kinds, pcs_classes_differ_in(&parts, key));
    pcs_classes_fini(&parts);
    return rc;
}

static int choose_parent(const struct pcs_settings *settings, int k,
                         const struct pcs_classes *kinds)
{
    int parent = k, best = NO_PARENT;

    for (int i = 1; i < settings->keys_n; i++) {
        const int evidence = examine(&settings->keys[i], &settings->keys[k], kinds);
        if (evidence < 0)
            return -1;
        if (evidence > best) {
            best = evidence;
            parent = i;
        }
    }
    return parent;
}

int pcs_key_find_parent(const struct pcs_settings *settings, int k, int groups_n)
{
    struct pcs_classes kinds;
    int parent = -1;

    if (!settings->keys[k].has_unset)
        return k;
    if (pcs_classes_init(&kinds, groups_n) == 0 && pcs_classes_split(&kinds, settings->keys) == 0)
        parent = pcs_key_is_partly_set(&settings->keys[k], &kinds)
                     ? choose_parent(settings, k, &kinds)
                     : k;
    pcs_classes_fini(&kinds);
    return parent;
}

int pcs_keys_put_parents_first(struct pcs_settings *settings, const struct pcs_report *report)
{
    struct pcs_dimension *keys = settings->keys;

    for (int k = 1; k < settings->keys_n; k++) {
        const int parent = pcs_key_find_parent(settings, k, report->groups_n);
        if (parent < 0)
            return -1;
        if (parent > k) {
            const struct pcs_dimension moved = keys[parent];
            memmove(&keys[k + 1], &keys[k], (size_t)(parent - k) * sizeof *keys);
            keys[k] = moved;
        }
    }
    return 0;
}

/* ---- joining ------------------------------------------------------------------------------ */

/** Make the classes the levels of a key, in the order of the levels that they divide. A dimension
 *  has room for a level for each group. @return 0, or -1 when out of memory */
static int take_levels(struct pcs_dimension *joined, const struct pcs_dimension *plain,
                       struct pcs_classes *classes)
{
    if (pcs_classes_finish_labels(classes) < 0)
        return -1;
    bool has_failed = false;
    joined->levels_n = 0;
    for (int level = 0; level < plain->levels_n; level++) {
        struct pcs_key_level *first = &joined->levels[joined->levels_n];
        for (int i = 0; i < classes->n; i++) {
            const int group = classes->first[i];
            if (plain->level_of[group] != level)
                continue;
            pcs_string_fini(&joined->levels[joined->levels_n].label);
            joined->levels[joined->levels_n] = (struct pcs_key_level){
                .value = plain->key, .label = classes->labels[group], .number = NAN};
            classes->labels[group] = (struct pcs_string){0};
            joined->level_of[group] = joined->levels_n++;
        }
        if (!*plain->levels[level].value && first + 1 == &joined->levels[joined->levels_n]) {
            first->value = ""; /* Labels leave out a key that is not set. */
            pcs_string_set(&first->label, "%s", pcs_string_text(&plain->levels[level].label));
        }
        has_failed |= first->label.failed;
    }
    for (int g = 0; g < classes->items_n; g++)
        joined->level_of[g] = joined->level_of[classes->first[classes->of[g]]];
    joined->scale = PCS_SCALE_NAMES;
    joined->is_ordered = false;
    return has_failed ? -1 : 0;
}

/** The parent tells the groups apart in place of its dependent key. */
static void replace_telling(struct pcs_settings *settings, int parent, int k)
{
    bool has_parent = false;
    int n = 0;

    for (int i = 0; i < settings->telling_n; i++) {
        const struct pcs_dimension *key = settings->telling[i];
        const bool is_joined = key == &settings->keys[k] || key == &settings->keys[parent];
        if (!is_joined || !has_parent)
            settings->telling[n++] = is_joined ? &settings->keys[parent] : key;
        has_parent |= is_joined;
    }
    settings->telling_n = n;
}

/** Divide the levels of a joined parent by one more key. */
static int join(struct pcs_settings *joined, const struct pcs_settings *plain, int parent, int k,
                bool is_named)
{
    struct pcs_classes classes;
    int rc = pcs_classes_init(&classes, plain->labels_n);

    if (rc == 0)
        rc = pcs_chart_split(&classes, joined, &joined->keys[parent]);
    if (rc == 0 && (is_named || pcs_classes_differ_in(&classes, &plain->keys[k])))
        rc = pcs_chart_split(&classes, plain, &plain->keys[k]) < 0
                 ? -1
                 : take_levels(&joined->keys[parent], &plain->keys[parent], &classes);
    pcs_classes_fini(&classes);
    replace_telling(joined, parent, k);
    return rc;
}

int pcs_keys_join(struct pcs_settings *joined, const struct pcs_settings *plain, int named)
{
    for (int k = 1; k < plain->keys_n; k++) {
        const int parent = pcs_key_find_parent(plain, k, plain->labels_n);
        if (parent < 0 || (parent != k && join(joined, plain, parent, k, k == named) < 0))
            return -1;
    }
    return 0;
}
