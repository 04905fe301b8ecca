#include "analysis/map/map.h"

#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_minmax.h>
#include <string.h>

#include "analysis/charts/baseline_levels.h"
#include "analysis/charts/key_labels.h"
#include "analysis/charts/panels.h"
#include "analysis/map/map_keys.h"

/* ---- panels ---------------------------------------------------------------------------------- */

/** The groups, divided as for the panels and then further. */
struct divisions {
    struct pcs_classes cells; /**< by their values on the axes */
    struct pcs_classes uses;  /**< by the axes that apply to them */
};

/* Keys that change along with an axis give no panels. A key that decides whether an axis applies
   does, as the model of the network does for the taper. */
static bool gives_panels(const struct pcs_map *map, const struct divisions *divisions,
                         const struct pcs_dimension *key)
{
    return pcs_classes_differ_in(&divisions->cells, key) ||
           (pcs_classes_differ_in(&map->classes, key) &&
            !pcs_classes_differ_in(&divisions->uses, key));
}

/** @return 1 if a key's value tells that of an axis, as a name for each setting does; otherwise 0,
 *  or -1 when out of memory */
static int fixes_axis(const struct pcs_map *map, const struct pcs_dimension *key)
{
    struct pcs_classes values;
    int rc = -1;

    if (pcs_classes_init(&values, map->classes.items_n) == 0 &&
        pcs_classes_split(&values, key) == 0)
        rc = !pcs_classes_differ_in(&values, map->x.key) ||
             !pcs_classes_differ_in(&values, map->y.key);
    pcs_classes_fini(&values);
    return rc;
}

static bool split(struct pcs_map *map, struct divisions *divisions, const struct pcs_dimension *key)
{
    return pcs_chart_split(&map->classes, map->settings, key) == 0 &&
           pcs_classes_split(&divisions->cells, key) == 0 &&
           pcs_classes_split(&divisions->uses, key) == 0;
}

static bool split_by_other_keys(struct pcs_map *map, struct divisions *divisions)
{
    const struct pcs_settings *settings = map->settings;
    bool is_good = split(map, divisions, settings->keys);

    for (int is_last_resort = 0; is_last_resort <= 1; is_last_resort++) {
        for (int k = 1; is_good && k < settings->keys_n; k++) {
            const struct pcs_dimension *key = &settings->keys[k];
            if (!gives_panels(map, divisions, key))
                continue;
            const int waits = is_last_resort ? 0 : fixes_axis(map, key);
            is_good = waits > 0 || (waits == 0 && split(map, divisions, key));
        }
    }
    return is_good && pcs_classes_finish_labels(&map->classes) == 0;
}

static bool classify(struct pcs_map *map)
{
    const int n = map->report->groups_n;
    const struct pcs_dimension use = {.level_of = calloc((size_t)n, sizeof *use.level_of)};
    struct divisions divisions = {0};

    for (int g = 0; use.level_of && g < n; g++)
        use.level_of[g] =
            2 * pcs_dimension_is_set(map->x.key, g) + pcs_dimension_is_set(map->y.key, g);
    const bool is_good =
        use.level_of && pcs_classes_init(&map->classes, n) == 0 &&
        pcs_classes_init(&divisions.cells, n) == 0 && pcs_classes_init(&divisions.uses, n) == 0 &&
        pcs_classes_split(&divisions.cells, map->x.key) == 0 &&
        pcs_classes_split(&divisions.cells, map->y.key) == 0 &&
        pcs_classes_split(&divisions.uses, &use) == 0 && split_by_other_keys(map, &divisions);
    pcs_classes_fini(&divisions.cells);
    pcs_classes_fini(&divisions.uses);
    free(use.level_of);
    return is_good;
}

/* ---- places ---------------------------------------------------------------------------------- */

static int compare_levels(const void *left, const void *right)
{
    const struct pcs_key_level *a = *(const struct pcs_key_level *const *)left,
                               *b = *(const struct pcs_key_level *const *)right;

    if (!*a->value || !*b->value)
        return !*a->value - !*b->value;
    return a->order != b->order ? (a->order > b->order ? 1 : -1) : (a > b) - (a < b);
}

/** Give a group a place on the axis. @return its level, or PCS_ANY_LEVEL */
static int use_level(struct pcs_map_axis *axis, int group, bool applies)
{
    const int level = applies ? axis->key->level_of[group] : axis->baseline_levels[group];

    if (level != PCS_ANY_LEVEL)
        axis->levels[level] = &axis->key->levels[level];
    return level;
}

/* A key of the job, such as the taper, may exist for only some of the baselines. A key of the
   collective could be chosen for any of them. */
static bool find_baseline_levels(const struct pcs_map *map, struct pcs_map_axis *axis)
{
    axis->baseline_levels = pcs_baseline_levels_create(
        map->report, axis->key, pcs_chart_is_of_kind(axis->key) ? NULL : &map->classes);
    return axis->baseline_levels;
}

static void sort_levels(struct pcs_map_axis *axis)
{
    for (int i = 0; i < axis->key->levels_n; i++) {
        if (axis->levels[i])
            axis->levels[axis->n++] = axis->levels[i];
    }
    qsort(axis->levels, (size_t)axis->n, sizeof *axis->levels, compare_levels);
}

/** Move evenly spaced panels to the front, and among them the one that the finding speaks of. */
static void choose_shown(struct pcs_map *map)
{
    const struct pcs_verdict *verdict = &map->report->verdict;
    const int named = verdict->type == PCS_VERDICT_GAIN
                          ? map->classes.of[verdict->row->number] - map->panels->number
                          : -1;

    map->shown_n = GSL_MIN(map->panels_n, PCS_PANELS_PER_PAGE);
    for (int i = 0; i < map->shown_n; i++) {
        const int first = i * map->panels_n / map->shown_n,
                  end = (i + 1) * map->panels_n / map->shown_n;
        const int chosen = named >= first && named < end ? named : first;
        const struct pcs_map_panel panel = map->panels[chosen];
        memmove(&map->panels[i + 1], &map->panels[i], (size_t)(chosen - i) * sizeof panel);
        map->panels[i] = panel;
    }
}

/** @param first  the first group that is not of the baseline */
static bool place_groups(struct pcs_map *map, int first)
{
    const int *class_of = map->classes.of, n = map->report->groups_n;

    for (int g = first; g < n; g++) {
        struct pcs_map_panel *panel = &map->panels[class_of[g] - class_of[first]];
        panel->number = class_of[g];
        panel->has_x |= pcs_dimension_is_set(map->x.key, g);
        panel->has_y |= pcs_dimension_is_set(map->y.key, g);
    }
    for (int g = first; g < n; g++) {
        const struct pcs_map_panel *panel = &map->panels[class_of[g] - class_of[first]];
        const int place[] = {panel->number, use_level(&map->x, g, panel->has_x),
                             use_level(&map->y, g, panel->has_y)};
        const int number = pcs_dictionary_add(&map->places, place, sizeof place);
        if (number < 0)
            return false;
        map->group_at[number] = g;
    }
    sort_levels(&map->x);
    sort_levels(&map->y);
    map->panels_n = map->classes.n - class_of[first];
    choose_shown(map);
    return true;
}

static bool init_axis(struct pcs_map_axis *axis, const struct pcs_dimension *key)
{
    axis->key = key;
    axis->levels = calloc((size_t)key->levels_n, sizeof *axis->levels);
    return axis->levels;
}

int pcs_map_init(struct pcs_map *map, const struct pcs_report *report,
                 const struct pcs_settings *settings)
{
    const struct pcs_dimension *keys[2] = {NULL, NULL};
    int first = 0;

    *map = (struct pcs_map){
        .report = report, .settings = settings, .basis = pcs_report_speedup_basis(report)};
    if (pcs_report_has_metric(report, map->basis.metric) &&
        pcs_map_choose_keys(report, settings, keys) < 0)
        return -1;
    if (!keys[0])
        return 0;
    while (pcs_report_is_baseline(report, &report->groups[first]))
        first++;
    map->panels = calloc((size_t)report->groups_n, sizeof *map->panels);
    map->group_at = calloc((size_t)report->groups_n, sizeof *map->group_at);
    const bool is_good = map->panels && map->group_at && init_axis(&map->x, keys[0]) &&
                         init_axis(&map->y, keys[1]) && classify(map) &&
                         find_baseline_levels(map, &map->x) && find_baseline_levels(map, &map->y) &&
                         place_groups(map, first);
    return is_good ? 0 : -1;
}

void pcs_map_fini(struct pcs_map *map)
{
    free(map->x.levels);
    free(map->y.levels);
    free(map->x.baseline_levels);
    free(map->y.baseline_levels);
    pcs_classes_fini(&map->classes);
    free(map->panels);
    pcs_dictionary_fini(&map->places);
    free(map->group_at);
}

/* ---- cells ----------------------------------------------------------------------------------- */

static const struct pcs_report_group *
find_group(const struct pcs_map *map, const struct pcs_map_panel *panel, int column, int row)
{
    const int x[] = {(int)(map->x.levels[column] - map->x.key->levels), PCS_ANY_LEVEL};
    const int y[] = {(int)(map->y.levels[row] - map->y.key->levels), PCS_ANY_LEVEL};
    int number = -1;

    for (int i = 0; number < 0 && i < 4; i++) {
        const int place[] = {panel->number, x[i % 2], y[i / 2]};
        number = pcs_dictionary_find(&map->places, place, sizeof place);
    }
    return number < 0 ? NULL : &map->report->groups[map->group_at[number]];
}

struct pcs_map_cell pcs_map_cell(const struct pcs_map *map, int panel, int column, int row)
{
    const struct pcs_report_group *group = find_group(map, &map->panels[panel], column, row);
    const struct pcs_metric *metric =
        group ? pcs_metrics_find(&group->metrics, map->basis.metric) : NULL;
    struct pcs_map_cell cell = {group, PCS_MAP_MISSING, {NAN, NAN, NAN}, "-"};
    char text[PCS_VIEW_TEXT_SIZE];

    if (metric)
        cell.speedup =
            (struct pcs_estimate){metric->value, metric->interval.low, metric->interval.high};
    if (group && pcs_report_caveats(map->report, group, PCS_CAVEAT_VOIDING))
        return (struct pcs_map_cell){group, PCS_MAP_VOIDED, cell.speedup, "?"};
    if (!metric)
        return cell;
    cell.state =
        cell.speedup.low <= 1 && cell.speedup.high >= 1 ? PCS_MAP_UNCERTAIN : PCS_MAP_VALID;
    pcs_view_cell(map->report, &map->basis, group, PCS_VIEW_SPEEDUP, text);
    snprintf(cell.text, sizeof cell.text, cell.state == PCS_MAP_VALID ? "%s" : "(%s)", text);
    return cell;
}

struct pcs_map_survey pcs_map_survey(const struct pcs_map *map)
{
    struct pcs_map_survey survey = {.farthest = 1};

    for (int panel = 0; panel < map->shown_n; panel++) {
        for (int i = 0; i < map->x.n * map->y.n; i++) {
            const struct pcs_map_cell cell = pcs_map_cell(map, panel, i % map->x.n, i / map->x.n);
            survey.has[cell.state] = true;
            survey.has_other_buckets |= cell.group && cell.group->with_other_buckets;
            if (!cell.group || cell.state != PCS_MAP_VALID)
                continue;
            survey.has_losses |= cell.speedup.mean < PCS_SLOWER_MAX;
            survey.lacks_intervals |= cell.group->members_n == 1;
            survey.farthest = fmax(survey.farthest, fmax(cell.speedup.mean, 1 / cell.speedup.mean));
        }
    }
    return survey;
}
