/*
 * The table in front: settings in rows; in columns the values of one more key, or several figures.
 */
#include "analysis/report/report_view.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/report/figure_text.h"
#include "analysis/time_text.h"

#define KIND "collective.kind"
#define BYTES "collective.bytes"

/* ---- figures ------------------------------------------------------------------------------ */

static const struct {
    const char *metric, *heading;
} figures[PCS_VIEW_FIGURES_N] = {
    [PCS_VIEW_STEP] = {"throughput_steps_per_s", "a step takes"},
    [PCS_VIEW_CALL] = {"latency_mean_s", "a call takes"},
    [PCS_VIEW_ON_TIME] = {"active_mean", "gradients on time"},
    [PCS_VIEW_AGE] = {"staleness_mean", "late on average"},
    [PCS_VIEW_LOSS] = {"loss_final", "loss at the end"},
};

struct pcs_estimate pcs_view_value(const struct pcs_report *report,
                                   const struct pcs_report_group *group,
                                   enum pcs_view_figure figure)
{
    const struct pcs_metric *metric = pcs_metrics_find(&group->metrics, figures[figure].metric);
    const double ranks = pcs_report_common(report, group).ranks;

    if (!metric || (figure == PCS_VIEW_ON_TIME && ranks == 0))
        return (struct pcs_estimate){NAN, NAN, NAN};
    const struct pcs_interval *interval = &metric->interval;
    if (figure == PCS_VIEW_STEP && !(interval->low > 0)) /* The step time has no upper bound. */
        return (struct pcs_estimate){metric->value > 0 ? 1 / metric->value : (double)NAN, NAN, NAN};
    if (figure == PCS_VIEW_STEP)
        return (struct pcs_estimate){1 / metric->value, 1 / interval->high, 1 / interval->low};
    const double one = figure == PCS_VIEW_ON_TIME ? ranks : 1;
    return (struct pcs_estimate){metric->value / one, interval->low / one, interval->high / one};
}

void pcs_view_text(double value, enum pcs_view_figure figure, char text[PCS_VIEW_TEXT_SIZE])
{
    const struct pcs_time_unit unit = pcs_time_unit(value);
    char time[PCS_TIME_TEXT_SIZE];

    if (isnan(value))
        snprintf(text, PCS_VIEW_TEXT_SIZE, "-");
    else if (figure == PCS_VIEW_ON_TIME)
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%.*f %%", value < 0.0995, 100 * value);
    else if (figure == PCS_VIEW_AGE)
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%.*f steps", value < 9.95, value);
    else if (figure == PCS_VIEW_LOSS)
        snprintf(text, PCS_VIEW_TEXT_SIZE, value < 999.5 ? "%.3g" : "%.0f", value);
    else
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%s", pcs_time_text(&unit, value, time));
}

/* ---- keys --------------------------------------------------------------------------------- */

/** @return the value of a key in the first run of a group; "" where it does not apply */
static const char *value_of(const struct pcs_report *report, const struct pcs_report_group *group,
                            const char *key)
{
    const char *value = pcs_report_key(&report->runs[group->members[0]], key);

    return value && strcmp(value, "~") != 0 ? value : "";
}

static bool is_same(const struct pcs_report *report, const char *key, int i, int j)
{
    return strcmp(value_of(report, &report->groups[i], key),
                  value_of(report, &report->groups[j], key)) == 0;
}

/**
 * Keep a key if the values of the others do not say already what its value is.
 *
 * @param same  for each group, the first one that the keys so far do not tell from it
 */
static void try_key(const struct pcs_report *report, struct pcs_report_view *view, int *same,
                    const char *key)
{
    int i = 0;

    if (view->keys_n == PCS_VIEW_KEYS_MAX || strcmp(key, "seed") == 0 ||
        strncmp(key, "output.", strlen("output.")) == 0)
        return;
    while (i < report->groups_n && is_same(report, key, i, same[i]))
        i++;
    if (i == report->groups_n)
        return;
    view->keys[view->keys_n++] = key;
    for (i = report->groups_n - 1; i >= 0; i--) { /* those before have what they had */
        int j = same[i];
        while (same[j] != same[i] || !is_same(report, key, i, j))
            j++;
        same[i] = j;
    }
}

static void find_keys(const struct pcs_report *report, struct pcs_report_view *view, int *same)
{
    const struct pcs_yaml_keys *first = &report->runs[report->groups[0].members[0]].scenario;

    try_key(report, view, same, KIND);
    if (report->options.by) {
        try_key(report, view, same, report->options.by);
        return;
    }
    try_key(report, view, same, "name");
    for (int i = 0; i < report->groups_n; i++) {
        const struct pcs_yaml_keys *keys = &report->runs[report->groups[i].members[0]].scenario;
        for (int k = 0; k < keys->items_n; k++) {
            if (i == 0 || !pcs_yaml_find(first, keys->items[k].path))
                try_key(report, view, same, keys->items[k].path);
        }
    }
}

/** The last word of a key is enough: "drawn" of collective.drawn. */
static const char *short_key(const char *key)
{
    const char *dot = strrchr(key, '.');

    return strcmp(key, BYTES) == 0 ? "gradient" : dot ? dot + 1 : key;
}

static void value_text(const char *key, const char *value, char text[PCS_VIEW_TEXT_SIZE])
{
    const char *slash = *value == '{' ? NULL : strrchr(value, '/');
    char bytes[PCS_FIGURE_TEXT_SIZE], *end;
    const double number = strtod(value, &end);

    if (strcmp(short_key(key), "gradient") == 0 && *value && !*end) {
        pcs_figure_text(number, "bytes", bytes);
        value = bytes;
    }
    snprintf(text, PCS_VIEW_TEXT_SIZE, "%s", !*value ? "-" : slash ? slash + 1 : value);
}

/* ---- rows and columns --------------------------------------------------------------------- */

static void append(char text[PCS_VIEW_TEXT_SIZE], const char *more)
{
    const size_t length = strlen(text), room = PCS_VIEW_TEXT_SIZE - length;

    if (strlen(more) + 3 < room)
        snprintf(text + length, room, "%s%s", length ? ", " : "", more);
}

/** Names of all keys but one, or their values in a group. */
static void row_text(const struct pcs_report *report, const struct pcs_report_view *view,
                     int without, const struct pcs_report_group *group,
                     char text[PCS_VIEW_TEXT_SIZE])
{
    char value[PCS_VIEW_TEXT_SIZE];

    text[0] = '\0';
    for (int k = 0; k < view->keys_n; k++) {
        if (k == without)
            continue;
        if (group)
            value_text(view->keys[k], value_of(report, group, view->keys[k]), value);
        append(text, group ? value : short_key(view->keys[k]));
    }
}

/** @return the column of that name, which may be new; NULL where there are too many */
static struct pcs_view_column *find_column(struct pcs_report_view *view, const char *heading)
{
    for (int i = 0; i < view->columns_n; i++) {
        if (strcmp(view->columns[i].heading, heading) == 0)
            return &view->columns[i];
    }
    if (view->columns_n == PCS_VIEW_COLUMNS_MAX)
        return NULL;
    struct pcs_view_column *column = &view->columns[view->columns_n++];
    snprintf(column->heading, sizeof column->heading, "%s", heading);
    column->figure = view->figure;
    return column;
}

static struct pcs_view_row *find_row(struct pcs_report_view *view, const char *name)
{
    for (int i = 0; i < view->rows_n; i++) {
        if (strcmp(view->rows[i].name, name) == 0)
            return &view->rows[i];
    }
    struct pcs_view_row *row = &view->rows[view->rows_n++];
    snprintf(row->name, sizeof row->name, "%s", name);
    return row;
}

/** "solo", "ranks=64" */
static void setting_text(const struct pcs_report *report, const struct pcs_report_group *group,
                         const char *key, char text[PCS_VIEW_TEXT_SIZE])
{
    char value[PCS_VIEW_TEXT_SIZE];

    value_text(key, value_of(report, group, key), value);
    if (isalpha((unsigned char)*value)) /* a word says by itself what it is */
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%s", value);
    else
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%.60s=%.150s", short_key(key), value);
}

void pcs_view_place(const struct pcs_report *report, const struct pcs_report_view *view,
                    const struct pcs_report_group *group, char text[PCS_VIEW_TEXT_SIZE])
{
    char setting[PCS_VIEW_TEXT_SIZE];

    text[0] = '\0';
    for (int k = 0; k < view->keys_n; k++) {
        if (!*value_of(report, group, view->keys[k]))
            continue;
        setting_text(report, group, view->keys[k], setting);
        append(text, setting);
    }
}

/** Instead of the only column one for each figure that one of the groups has. */
static void add_figures(const struct pcs_report *report, struct pcs_report_view *view)
{
    view->columns_n = 0;
    for (int figure = 0; figure < PCS_VIEW_FIGURES_N; figure++) {
        bool is_there = false;
        for (int i = 0; i < report->groups_n; i++)
            is_there |= !isnan(
                pcs_view_value(report, &report->groups[i], (enum pcs_view_figure)figure).mean);
        if (is_there)
            find_column(view, figures[figure].heading)->figure = (enum pcs_view_figure)figure;
    }
    for (int i = 0; i < view->rows_n; i++) {
        for (int c = 1; c < view->columns_n; c++)
            view->rows[i].groups[c] = view->rows[i].groups[0];
    }
}

/** @return a call where ranks meet in a barrier after each step: that makes all steps alike */
static enum pcs_view_figure main_figure(const struct pcs_report *report)
{
    const char *barrier = pcs_report_key(&report->runs[0], "barrier");

    return barrier && strcmp(barrier, "true") == 0 ? PCS_VIEW_CALL : PCS_VIEW_STEP;
}

/**
 * Make a row for each setting, and a column for each value of a key.
 *
 * @param column  the number of the key; -1: none, one column for all
 * @return whether there are few columns, with few empty cells
 */
static bool fill(const struct pcs_report *report, struct pcs_report_view *view, int column)
{
    char name[PCS_VIEW_TEXT_SIZE], heading[PCS_VIEW_TEXT_SIZE] = "";

    memset(view->rows, 0, (size_t)report->groups_n * sizeof *view->rows);
    view->rows_n = view->columns_n = 0;
    row_text(report, view, column, NULL, view->rows_heading);
    for (int i = 0; i < report->groups_n; i++) {
        const struct pcs_report_group *group = &report->groups[i];
        row_text(report, view, column, group, name);
        if (column >= 0)
            setting_text(report, group, view->keys[column], heading);
        const struct pcs_view_column *found = find_column(view, heading);
        if (!found)
            return false;
        find_row(view, name)->groups[found - view->columns] = group;
    }
    return 4 * report->groups_n >= 3 * view->rows_n * view->columns_n;
}

int pcs_report_view_make(const struct pcs_report *report, struct pcs_report_view *view)
{
    *view = (struct pcs_report_view){.figure = main_figure(report)};
    const size_t n = (size_t)report->groups_n;
    int *same = calloc(n, sizeof *same);
    view->rows = calloc(n, sizeof *view->rows);
    const bool has_memory = same && view->rows;
    if (has_memory)
        find_keys(report, view, same);
    free(same);
    if (!has_memory)
        return -1;
    int column = 0; /* the kind, if it differs */
    while (column < view->keys_n && !(view->keys_n > 1 && fill(report, view, column)))
        column++;
    view->has_figures = column == view->keys_n;
    if (view->has_figures) {
        fill(report, view, -1);
        add_figures(report, view);
    }
    pcs_report_view_say(report, view);
    return 0;
}

void pcs_report_view_fini(struct pcs_report_view *view)
{
    free(view->rows);
    view->rows = NULL;
}

int pcs_view_front_n(const struct pcs_report_view *view)
{
    return view->rows_n < PCS_VIEW_FRONT_MAX ? view->rows_n : PCS_VIEW_FRONT_MAX;
}

const struct pcs_view_row *pcs_view_front(const struct pcs_report_view *view, int i)
{
    const int n = pcs_view_front_n(view);

    return &view->rows[n > 1 ? i * (view->rows_n - 1) / (n - 1) : 0];
}
