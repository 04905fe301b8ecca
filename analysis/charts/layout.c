#include "analysis/charts/layout.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define KIND "collective.kind"
/* A key with more values than there are colours gets panels instead of series. */
#define SERIES_MAX 7

/** The keys that may tell groups apart. The first is the kind. */
struct dimensions {
    struct pcs_dimension *items;
    int n, groups_n;
};

/* ---- classes ------------------------------------------------------------------------------ */

static bool classes_init(struct pcs_classes *classes, int groups_n)
{
    classes->of = calloc((size_t)groups_n, sizeof *classes->of);
    classes->labels = calloc((size_t)groups_n, sizeof *classes->labels);
    classes->n = 1;
    return classes->of && classes->labels;
}

static void classes_fini(struct pcs_classes *classes)
{
    free(classes->of);
    free(classes->labels);
}

int pcs_classes_first(const struct pcs_classes *classes, int number)
{
    int group = 0;

    while (classes->of[group] != number)
        group++;
    return group;
}

/** @return whether two groups of one class differ in a dimension */
static bool splits(const struct pcs_classes *classes, const struct pcs_dimension *by, int groups_n)
{
    for (int g = 0; g < groups_n; g++) {
        if (by->level_of[g] != by->level_of[pcs_classes_first(classes, classes->of[g])])
            return true;
    }
    return false;
}

/** Names such as "solo" and gradient sizes can stand without their key; numbers and flags cannot.
 */
static bool is_self_explanatory(const struct pcs_dimension *dimension)
{
    for (int i = 0; i < dimension->levels_n; i++) {
        const char *label = dimension->levels[i].label;
        if (isdigit((unsigned char)*label) || strcmp(label, "true") == 0)
            return strcmp(dimension->key, "collective.bytes") == 0;
    }
    return true;
}

static void append_label(char label[PCS_LABEL_SIZE], const struct pcs_dimension *by, int group)
{
    const struct pcs_level *level = &by->levels[by->level_of[group]];
    const char *dot = strrchr(by->name, '.');
    const bool needs_name = !*level->value || !is_self_explanatory(by);
    const size_t length = strlen(label);

    if (!*level->value && (length > 0 || strcmp(by->key, KIND) == 0))
        return;
    snprintf(label + length, PCS_LABEL_SIZE - length, "%s%.60s%s%.150s", length ? ", " : "",
             needs_name ? (dot ? dot + 1 : by->name) : "", needs_name ? " = " : "", level->label);
}

static void split(struct pcs_classes *classes, const struct pcs_dimension *by, int groups_n)
{
    int *of = classes->of;

    /* Point each group at the first one of its new class, from the back, then number those. */
    for (int g = groups_n - 1; g >= 0; g--) {
        int first = 0;
        while (of[first] != of[g] || by->level_of[first] != by->level_of[g])
            first++;
        of[g] = first;
    }
    classes->n = 0;
    for (int g = 0; g < groups_n; g++) {
        of[g] = of[g] == g ? classes->n++ : of[of[g]];
        append_label(classes->labels[g], by, g);
    }
}

/* ---- the x axis --------------------------------------------------------------------------- */

static bool is_better_x(const struct pcs_dimension *a, const struct pcs_dimension *b)
{
    if ((a->scale == PCS_SCALE_NAMES) != (b->scale == PCS_SCALE_NAMES))
        return b->scale == PCS_SCALE_NAMES;
    if (a->has_unset != b->has_unset)
        return b->has_unset;
    return a->levels_n > b->levels_n;
}

/** @return the best key that varies within a kind, or else the kind */
static int choose_x(const struct dimensions *all, const struct pcs_classes *kinds)
{
    int best = 0;

    for (int i = 1; i < all->n; i++) {
        if (splits(kinds, &all->items[i], all->groups_n) &&
            (best == 0 || is_better_x(&all->items[i], &all->items[best])))
            best = i;
    }
    return best;
}

/** @return the dimension of a key, which may omit "collective."; or -1 with the error filled */
static int find_x(const struct dimensions *all, const char *key, struct pcs_error *error)
{
    char full[PCS_LABEL_SIZE], known[800] = "";

    snprintf(full, sizeof full, "collective.%.200s", key);
    for (int i = 0; i < all->n; i++) {
        const char *candidate = all->items[i].key;
        const size_t length = strlen(known);
        if (strcmp(candidate, key) == 0 || strcmp(candidate, full) == 0)
            return i;
        if (all->items[i].levels_n > 1)
            snprintf(known + length, sizeof known - length, "%s%s",
                     length ? ", " : "; expected one of ", candidate);
    }
    return pcs_error_set(error, "cannot plot against %s: the runs do not vary this key%s",
                         pcs_quote(key).text, known);
}

/* ---- series and panels -------------------------------------------------------------------- */

/** Keys whose values follow from earlier keys are left out. @param settings  split by the kind */
static void assign_keys(struct pcs_chart_layout *layout, const struct dimensions *all, int x,
                        struct pcs_classes *settings)
{
    split(&layout->series, &all->items[0], all->groups_n);
    split(settings, &all->items[x], all->groups_n);
    for (int i = 1; i < all->n; i++) {
        const struct pcs_dimension *key = &all->items[i];
        if (!splits(settings, key, all->groups_n))
            continue;
        const bool is_of_kind = key->has_unset && strstr(key->key, "collective.") == key->key;
        const bool is_series = is_of_kind || (layout->series.n == 1 && key->levels_n <= SERIES_MAX);
        split(settings, key, all->groups_n);
        split(is_series ? &layout->series : &layout->panels, key, all->groups_n);
    }
}

static bool add_dimension(struct dimensions *all, const struct pcs_report *report, const char *key)
{
    for (int i = 0; i < all->n; i++) {
        if (strcmp(all->items[i].key, key) == 0)
            return true;
    }
    return pcs_dimension_init(&all->items[all->n++], report, key) == 0;
}

/** The name comes early because it is the user's own label for a setting. */
static bool find_dimensions(struct dimensions *all, const struct pcs_report *report)
{
    const char *by = report->options.by;

    all->items = calloc((size_t)report->varied_n + 2, sizeof *all->items);
    bool is_good = all->items && add_dimension(all, report, KIND) &&
                   add_dimension(all, report, by ? by : "name");
    for (int i = 0; is_good && !by && i < report->varied_n; i++)
        is_good = add_dimension(all, report, report->varied[i]);
    return is_good;
}

int pcs_chart_layout_init(struct pcs_chart_layout *layout, const struct pcs_report *report,
                          const char *x_key, struct pcs_error *error)
{
    const int n = report->groups_n;
    struct dimensions all = {.groups_n = n};
    struct pcs_classes settings = {.of = NULL};
    int x = pcs_error_set(error, "out of memory");

    *layout = (struct pcs_chart_layout){.report = report};
    if (classes_init(&settings, n) && classes_init(&layout->series, n) &&
        classes_init(&layout->panels, n) && find_dimensions(&all, report)) {
        split(&settings, &all.items[0], n);
        x = x_key ? find_x(&all, x_key, error) : choose_x(&all, &settings);
    }
    if (x >= 0) {
        assign_keys(layout, &all, x, &settings);
        layout->x = all.items[x];
    }
    for (int i = 0; i < all.n; i++) {
        if (i != x)
            pcs_dimension_fini(&all.items[i]);
    }
    free(all.items);
    classes_fini(&settings);
    return x < 0 ? -1 : 0;
}

void pcs_chart_layout_fini(struct pcs_chart_layout *layout)
{
    pcs_dimension_fini(&layout->x);
    classes_fini(&layout->series);
    classes_fini(&layout->panels);
}
