#include "sim/scenario/sweep_file/overrides.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/network/cluster.h"
#include "sim/scenario/short_forms.h"

/* ---- paths ----------------------------------------------------------------------------------- */

static void spell_with_dots(const char *path, char *dotted)
{
    for (const char *c = path; *c; c++) {
        const size_t digits = *c == '[' && c > path ? strspn(c + 1, "0123456789") : 0;
        if (digits == 0 || c[1 + digits] != ']') {
            *dotted++ = *c;
            continue;
        }
        dotted += sprintf(dotted, "%s%.*s", c[-1] == '.' ? "" : ".", (int)digits, c + 1);
        c += digits + 1;
    }
}

const char *pcs_path_below(const char *path, const char *outer)
{
    const size_t length = strlen(outer);

    return strncmp(path, outer, length) == 0 && path[length] == '.' ? path + length + 1 : NULL;
}

bool pcs_path_is_within(const char *path, const char *outer)
{
    return strcmp(path, outer) == 0 || pcs_path_below(path, outer);
}

const struct pcs_node *pcs_node_below(const struct pcs_node *node, const char *path)
{
    const size_t length = strcspn(path, ".");
    long item = isdigit((unsigned char)*path) ? strtol(path, NULL, 10) : -1;

    for (node = node ? node->children : NULL; node; node = node->next, item--) {
        if (node->key ? strncmp(node->key->text, path, length) == 0 && !node->key->text[length]
                      : item == 0)
            return path[length] ? pcs_node_below(node, path + length + 1) : node;
    }
    return NULL;
}

struct pcs_override *pcs_overrides_add(struct pcs_document *document, struct pcs_override **list,
                                       const char *path, const struct pcs_node *value,
                                       enum pcs_override_source source)
{
    struct pcs_override *added = pcs_document_alloc(document, sizeof *added);
    char *dotted = pcs_document_alloc(document, strlen(path) + 1);

    spell_with_dots(path, dotted);
    *added = (struct pcs_override){.path = dotted, .value = value, .source = source};
    while (*list)
        list = &(*list)->next;
    return *list = added;
}

/* ---- what a section leaves open -------------------------------------------------------------- */

static bool names_network(const char *path)
{
    return strcmp(path, "platform.model") == 0 || strcmp(path, "platform.preset") == 0;
}

static bool are_alternatives(const char *stated, const char *path)
{
    return pcs_key_displaces(stated, path) || pcs_key_displaces(path, stated) ||
           (names_network(stated) && names_network(path));
}

bool pcs_override_states(const struct pcs_override *outer, const char *path)
{
    const char *rest = pcs_path_below(path, outer->path);

    if (!outer->expanded || !rest || pcs_node_below(outer->expanded, rest))
        return true;
    for (const struct pcs_node *own = outer->expanded->children; own && own->key; own = own->next) {
        struct pcs_phrase stated = {""};
        pcs_phrase_add(&stated, "%s.%s", outer->path, own->key->text);
        if (are_alternatives(stated.text, path))
            return true;
    }
    return false;
}

/* ---- applying -------------------------------------------------------------------------------- */

struct tree {
    struct pcs_document *document;
    struct pcs_node *root;
    struct pcs_override *list;
    struct pcs_error *error;
};

/** @return 1 if a section states a key or its preset supplies it, 0 if not, or -1 with an error */
static int decides(const struct tree *tree, const struct pcs_override *outer,
                   const struct pcs_override *inner)
{
    const char *path = inner->path, *rival = inner->former_rival;
    const struct pcs_node *preset = pcs_node_below(outer->expanded, "preset");
    const struct pcs_key *key = pcs_key_find(path);

    if (pcs_override_states(outer, path) || (rival && pcs_node_at(tree->root, rival)))
        return 1;
    if (!preset || strcmp(outer->path, "platform") != 0)
        return preset && key && key->derived && strcmp(key->derived, PCS_AS_THE_PRESET) == 0;
    const struct pcs_node *spec = pcs_cluster_read(tree->document, preset, tree->error);
    return spec ? pcs_node_below(spec, path + strlen("platform.")) != NULL : -1;
}

static bool erases(const struct pcs_override *later, const struct pcs_override *earlier)
{
    return strcmp(later->path, earlier->path) == 0 ||
           pcs_setting_removes(later->path, later->value, earlier->path);
}

/* Layers stay if nothing else can give the size, because release 1 stored no such sweep. */
static bool removes_rival(const struct pcs_node *root, const struct pcs_override *one)
{
    if (!one->former_rival || pcs_node_at(root, one->path) ||
        pcs_key_is_off(pcs_key_find(one->path), one->value))
        return false;
    for (const struct pcs_override *later = one->next; later; later = later->next) {
        if (pcs_path_is_within(one->former_rival, later->path))
            return true;
    }
    return !pcs_node_at(root, "collective.layers") || pcs_node_at(root, "collective.bytes") ||
           pcs_node_at(root, "collective.elements") || pcs_node_at(root, "train.model");
}

static int put(const struct tree *tree, struct pcs_override *override)
{
    if (removes_rival(tree->root, override))
        pcs_node_remove(tree->root, override->former_rival);
    if (pcs_scenario_override(tree->document, tree->root, override->path, override->value,
                              tree->error) < 0)
        return -1;
    pcs_short_forms_expand(tree->document, tree->root);
    const struct pcs_node *placed = pcs_node_below(tree->root, override->path);
    override->expanded = placed ? pcs_node_copy(tree->document, placed, true) : override->value;
    return 0;
}

/** Settle the earlier overrides after @p later has been put. */
static int settle(const struct tree *tree, const struct pcs_override *later)
{
    for (struct pcs_override *earlier = tree->list; earlier && earlier != later;
         earlier = earlier->next) {
        if (!pcs_override_holds(earlier))
            continue;
        const bool is_inside = pcs_path_below(earlier->path, later->path);
        const bool is_axis = earlier->source == PCS_FROM_AXIS;
        const int is_erased =
            is_inside && !is_axis ? decides(tree, later, earlier) : erases(later, earlier);
        if (is_erased < 0)
            return -1;
        earlier->erased_by = is_erased ? later : NULL;
        earlier->has_survived |= is_inside && !is_erased && !is_axis;
    }
    for (struct pcs_override *earlier = tree->list; earlier && earlier != later;
         earlier = earlier->next) {
        if (pcs_override_holds(earlier) && pcs_path_below(earlier->path, later->path) &&
            (put(tree, earlier) < 0 || settle(tree, earlier) < 0))
            return -1;
    }
    return 0;
}

/** @return the axis that an option would erase, or NULL */
static const struct pcs_override *find_stronger(const struct tree *tree,
                                                const struct pcs_override *override)
{
    for (const struct pcs_override *axis = tree->list; override->source == PCS_FROM_OPTION && axis;
         axis = axis->next) {
        if (axis->source == PCS_FROM_AXIS && pcs_override_holds(axis) && erases(override, axis))
            return axis;
    }
    return NULL;
}

int pcs_overrides_apply(struct pcs_document *document, struct pcs_node *root,
                        struct pcs_override *list, struct pcs_error *error)
{
    const struct tree tree = {document, root, list, error};

    for (struct pcs_override *override = list; override; override = override->next) {
        override->erased_by = find_stronger(&tree, override);
        override->has_survived = false;
        if (pcs_override_holds(override) &&
            (put(&tree, override) < 0 || settle(&tree, override) < 0))
            return -1;
    }
    return 0;
}
