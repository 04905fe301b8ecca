#include "sim/scenario/compat/scenario_keys.h"

#include <string.h>

#include "sim/scenario/compat/vocabulary.h"

#define FORMAT "format"
#define KIND "collective.kind"
#define CANDIDATES "collective.candidates"
#define TRIGGER "collective.trigger"

struct tree {
    struct pcs_document *document;
    struct pcs_node *root;
    struct pcs_error *error;
};

bool pcs_compat_is_scenario_key(const char *path)
{
    return strcmp(path, FORMAT) == 0 || strcmp(path, CANDIDATES) == 0 || strcmp(path, TRIGGER) == 0;
}

bool pcs_compat_is_predecessor(const char *old, const char *path)
{
    return (strcmp(old, CANDIDATES) == 0 || strcmp(old, TRIGGER) == 0) &&
           (strcmp(path, "collective.drawn") == 0 || strcmp(path, "collective.arrivals") == 0);
}

bool pcs_compat_is_format_2(const struct pcs_node *format)
{
    return format && strcmp(format->text, "2") == 0;
}

/** Set a key to @p text. Messages about the new value point to @p origin. */
static int put_text(const struct tree *tree, const char *path, const char *text,
                    const struct pcs_node *origin)
{
    const struct pcs_node *value =
        pcs_node_create(tree->document, PCS_NODE_SCALAR, origin->place, text, strlen(text));

    if (!value)
        return pcs_error_set(tree->error, "out of memory");
    return pcs_node_put(tree->document, tree->root, path, value, origin->is_override, tree->error);
}

/** Set the key that succeeds @p old. If both are given, an override wins over the file. */
static int put_successor(const struct tree *tree, const char *path, const char *text,
                         const struct pcs_node *old)
{
    const struct pcs_node *given = pcs_node_at(tree->root, path);

    if (given && given->is_override == old->is_override)
        return pcs_error_at(tree->error, old->key->place,
                            "collective.%s is an older way to set %s; expected only one of them",
                            old->key->text, path);
    return given && given->is_override ? 0 : put_text(tree, path, text, old);
}

/** The first or the last of m candidates is 1 or m arrivals of m drawn ranks. */
static int translate_quorum(const struct tree *tree)
{
    const struct pcs_node *candidates = pcs_node_at(tree->root, CANDIDATES);
    const struct pcs_node *trigger = pcs_node_at(tree->root, TRIGGER);
    const bool is_last = trigger && strcmp(trigger->text, "last") == 0;

    if (!candidates && !trigger)
        return 0;
    if (trigger && !is_last && strcmp(trigger->text, "first") != 0)
        return pcs_error_at(tree->error, trigger->place,
                            TRIGGER ": %s: unknown; expected first or last",
                            pcs_quote(trigger->text).text);
    pcs_node_remove(tree->root, CANDIDATES);
    pcs_node_remove(tree->root, TRIGGER);
    if (candidates && put_successor(tree, "collective.drawn", candidates->text, candidates) < 0)
        return -1;
    const struct pcs_node *drawn = pcs_node_at(tree->root, "collective.drawn");
    const char *all = drawn && !strchr(drawn->text, '%') ? drawn->text : "100%";
    return put_successor(tree, "collective.arrivals", is_last ? all : "1",
                         trigger ? trigger : candidates);
}

static bool has_value(const struct tree *tree, const char *path, const char *text)
{
    const struct pcs_node *node = pcs_node_at(tree->root, path);

    return node && strcmp(node->text, text) == 0;
}

static int put_default(const struct tree *tree, const char *path, const char *text)
{
    return pcs_node_at(tree->root, path) ? 0 : put_text(tree, path, text, tree->root);
}

/* The result is a scenario of format 1, so no other code needs to know these defaults. */
static int put_defaults_of_format_2(const struct tree *tree)
{
    const bool has_thresholds =
        has_value(tree, KIND, "oktopk") || has_value(tree, KIND, "gaussiank");

    if (has_thresholds && put_default(tree, "collective.nudging", "vgg") < 0)
        return -1;
    /* The copies of gpu-staged go through the host, which no kind can skip. */
    if (!pcs_node_at(tree->root, KIND) || has_value(tree, "costs.preset", "gpu-staged"))
        return 0;
    return put_default(tree, "collective.in_place", "true");
}

static int choose_defaults(const struct tree *tree, struct pcs_compat_defaults *defaults)
{
    struct pcs_node *root = tree->root;
    const struct pcs_node *format = pcs_node_at(root, FORMAT);
    const char *marker = pcs_compat_find_format_0_key(root);
    const char *schedule = pcs_compat_format_0_schedule(root);
    const bool lacks_barrier = !pcs_node_at(root, "barrier");
    const bool lacks_schedule = schedule && !pcs_node_at(root, "collective.schedule") &&
                                !pcs_node_at(root, "collective.schedule_file");

    *defaults = (struct pcs_compat_defaults){.old_schedule = schedule};
    pcs_node_remove(root, FORMAT);
    if (pcs_compat_is_format_2(format))
        return put_defaults_of_format_2(tree);
    if (format && strcmp(format->text, "0") != 0 && strcmp(format->text, "1") != 0)
        return pcs_error_at(tree->error, format->place,
                            FORMAT ": %s: unknown, perhaps from a newer release; expected 2, or "
                                   "1 or 0 for the defaults of earlier releases",
                            pcs_quote(format->text).text);
    if (format && strcmp(format->text, "0") != 0)
        return 0;
    if (!format && !marker) {
        const bool may_be_old = pcs_compat_fits_format_0(root);
        defaults->is_barrier_unclear = may_be_old && lacks_barrier;
        defaults->is_schedule_unclear = may_be_old && lacks_schedule;
        return 0;
    }
    if (!format && (lacks_barrier || lacks_schedule))
        defaults->implied_by = marker;
    if (lacks_barrier && put_text(tree, "barrier", "true", root) < 0)
        return -1;
    return lacks_schedule ? put_text(tree, "collective.schedule", schedule, root) : 0;
}

int pcs_compat_translate_scenario(struct pcs_document *document, struct pcs_node *root,
                                  struct pcs_compat_defaults *defaults, struct pcs_error *error)
{
    const struct tree tree = {document, root, error};

    return choose_defaults(&tree, defaults) < 0 ? -1 : translate_quorum(&tree);
}
