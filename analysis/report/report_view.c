/*
 * The table in front: settings in rows; in columns the values of one more key, or several figures.
 */
#include "analysis/report/report_view.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/finding/goodput.h"
#include "analysis/labels/shorten.h"

#define NO_COLUMN (-1)

/* ---- figures ------------------------------------------------------------------------------ */

static bool has_figure(const struct pcs_report *report, enum pcs_view_figure figure)
{
    for (int i = 0; i < report->groups_n; i++) {
        if (!isnan(pcs_view_value(report, &report->groups[i], figure).mean))
            return true;
    }
    return false;
}

/* The median rank pays for a delay during the warm-up when it next waits for the late rank. */
static bool is_median_unlike_job(const struct pcs_report_group *group)
{
    const struct pcs_metric *median = pcs_metrics_find(&group->metrics, "throughput_steps_per_s");
    const struct pcs_metric *job = pcs_metrics_find(&group->metrics, "throughput_job");

    return median && job && job->value >= (1 + PCS_GAIN_MIN) * median->value;
}

static bool do_step_times_mislead(const struct pcs_report *report)
{
    const pcs_caveat_set misleading =
        PCS_CAVEAT_BIT(PCS_CAVEAT_LOST_WORK) | PCS_CAVEAT_BIT(PCS_CAVEAT_SLOWEST_RANK);
    bool is_found = false;

    for (int i = 0; i < report->groups_n; i++) {
        if (isnan(pcs_view_value(report, &report->groups[i], PCS_VIEW_GOODPUT).mean))
            return false;
        is_found |= (pcs_report_caveats(report, &report->groups[i], PCS_CAVEAT_DECISIVE) &
                     misleading) != 0 ||
                    is_median_unlike_job(&report->groups[i]);
    }
    return is_found;
}

/** @return a call where ranks meet in a barrier after each step: that makes all steps alike */
static enum pcs_view_figure main_figure(const struct pcs_report *report)
{
    if (has_figure(report, PCS_VIEW_TARGET))
        return PCS_VIEW_TARGET;
    if (pcs_report_has_barrier(report, &report->runs[0]))
        return PCS_VIEW_CALL;
    return do_step_times_mislead(report) ? PCS_VIEW_GOODPUT : PCS_VIEW_STEP;
}

static bool is_shown(enum pcs_view_figure figure, enum pcs_view_figure main)
{
    if (main == PCS_VIEW_TARGET)
        return figure == PCS_VIEW_STEP || figure == PCS_VIEW_ON_TIME || figure >= PCS_VIEW_TARGET;
    if (main == PCS_VIEW_GOODPUT)
        return figure != PCS_VIEW_CALL && figure <= PCS_VIEW_GOODPUT;
    return figure < PCS_VIEW_GOODPUT;
}

/** Instead of the only column one for each figure that one of the groups has. */
static void add_figures(const struct pcs_report *report, struct pcs_report_view *view)
{
    view->columns_n = 0;
    for (enum pcs_view_figure figure = 0; figure < PCS_VIEW_FIGURES_N; figure++) {
        if (!is_shown(figure, view->figure) || !has_figure(report, figure))
            continue;
        struct pcs_view_column *column = &view->columns[view->columns_n++];
        pcs_string_set(&column->heading, "%s", pcs_view_heading(figure));
        column->figure = figure;
    }
    for (int i = 0; i < view->rows_n; i++) {
        for (int c = 1; c < view->columns_n; c++)
            view->rows[i].groups[c] = view->rows[i].groups[0];
    }
}

/* ---- rows and columns --------------------------------------------------------------------- */

/** Name a row by a group's values of all keys but that of the columns. */
static void name_row(const struct pcs_settings *settings, int column, int group,
                     struct pcs_view_row *row)
{
    for (int k = 0; k < settings->telling_n; k++) {
        const struct pcs_level *level = pcs_dimension_level(settings->telling[k], group);
        if (k != column)
            pcs_label_append(&row->name, *level->value ? pcs_string_text(&level->label) : "-");
    }
}

static void clear_table(struct pcs_report_view *view)
{
    for (int i = 0; i < view->rows_n; i++) {
        pcs_string_fini(&view->rows[i].name);
        view->rows[i] = (struct pcs_view_row){.name = {0}};
    }
    for (int c = 0; c < PCS_VIEW_COLUMNS_MAX; c++)
        pcs_string_fini(&view->columns[c].heading);
    pcs_string_fini(&view->rows_heading);
    view->rows_n = 0;
}

static void begin_table(struct pcs_report_view *view, int column)
{
    const struct pcs_settings *settings = &view->settings;

    clear_table(view);
    for (int k = 0; k < settings->telling_n; k++) {
        if (k != column)
            pcs_label_append(&view->rows_heading,
                             pcs_settings_short_name(settings, settings->telling[k]));
    }
}

static void fill_list(const struct pcs_report *report, struct pcs_report_view *view)
{
    begin_table(view, NO_COLUMN);
    view->has_figures = true;
    view->rows_n = report->groups_n;
    for (int i = 0; i < report->groups_n; i++) {
        name_row(&view->settings, NO_COLUMN, i, &view->rows[i]);
        view->rows[i].groups[0] = &report->groups[i];
    }
    add_figures(report, view);
}

/** @return whether each group has found a cell of its own */
static bool fill_cells(const struct pcs_report *report, struct pcs_report_view *view, int column,
                       const struct pcs_classes *rows)
{
    const struct pcs_dimension *key = view->settings.telling[column];

    begin_table(view, column);
    view->rows_n = rows->n;
    view->columns_n = key->levels_n;
    for (int i = 0; i < report->groups_n; i++) {
        struct pcs_view_row *row = &view->rows[rows->of[i]];
        struct pcs_view_column *heading = &view->columns[key->level_of[i]];
        if (row->groups[key->level_of[i]])
            return false;
        row->groups[key->level_of[i]] = &report->groups[i];
        if (rows->first[rows->of[i]] == i)
            name_row(&view->settings, column, i, row);
        if (heading->heading.length == 0)
            pcs_settings_describe(&view->settings, key, i, &heading->heading);
        heading->figure = view->figure == PCS_VIEW_GOODPUT ? PCS_VIEW_STEP : view->figure;
    }
    return true;
}

/**
 * Make a column for each value of a key, and a row for each setting of the other keys.
 *
 * @return 1; 0 if there would be many columns or many empty cells; -1 when out of memory
 */
static int fill_grid(const struct pcs_report *report, struct pcs_report_view *view, int column)
{
    const struct pcs_settings *settings = &view->settings;
    const int columns_n = settings->telling[column]->levels_n;
    struct pcs_classes rows;

    if (columns_n > PCS_VIEW_COLUMNS_MAX)
        return 0;
    int rc = pcs_classes_init(&rows, report->groups_n);
    for (int k = 0; rc == 0 && k < settings->telling_n; k++)
        rc = k == column ? 0 : pcs_classes_split(&rows, settings->telling[k]);
    if (rc == 0 && 4 * report->groups_n >= 3 * rows.n * columns_n)
        rc = fill_cells(report, view, column, &rows);
    pcs_classes_fini(&rows);
    return rc;
}

static int fill_table(const struct pcs_report *report, struct pcs_report_view *view)
{
    /* The time to a target comes with its interval and its misses, which need columns. */
    const bool allows_grid = view->settings.telling_n > 1 && view->figure != PCS_VIEW_TARGET;
    int is_grid = 0;

    for (int column = 0; allows_grid && is_grid == 0 && column < view->settings.telling_n; column++)
        is_grid = fill_grid(report, view, column);
    if (is_grid < 0)
        return -1;
    if (!is_grid)
        fill_list(report, view);
    view->front_n = view->rows_n < PCS_VIEW_FRONT_MAX || report->options.measure.has_parts
                        ? view->rows_n
                        : PCS_VIEW_FRONT_MAX;
    return pcs_labels_number_repeats(&view->rows->name, sizeof *view->rows, view->rows_n);
}

static bool has_lost_text(const struct pcs_report_view *view)
{
    bool failed = view->headline.failed || view->emphasis.failed || view->price.failed ||
                  view->certainty.failed || view->rows_heading.failed;

    for (int c = 0; c < view->columns_n; c++)
        failed |= view->columns[c].heading.failed;
    return failed;
}

int pcs_report_view_make(const struct pcs_report *report, struct pcs_report_view *view)
{
    *view = (struct pcs_report_view){.figure = main_figure(report),
                                     .rows = calloc((size_t)report->groups_n, sizeof *view->rows)};
    if (pcs_settings_init(&view->settings, report) < 0 || !view->rows ||
        fill_table(report, view) < 0)
        return -1;
    pcs_report_view_say(report, view);
    return has_lost_text(view) ? -1 : pcs_report_view_add_caveats(report, view);
}

void pcs_report_view_fini(struct pcs_report_view *view)
{
    pcs_settings_fini(&view->settings);
    pcs_words_fini(&view->decisive);
    pcs_words_fini(&view->minor);
    pcs_string_fini(&view->headline);
    pcs_string_fini(&view->emphasis);
    pcs_string_fini(&view->price);
    pcs_string_fini(&view->certainty);
    clear_table(view);
    free(view->rows);
    view->rows = NULL;
}

const struct pcs_view_row *pcs_view_front(const struct pcs_report_view *view, int i)
{
    const int n = view->front_n;

    return &view->rows[n > 1 ? (int64_t)i * (view->rows_n - 1) / (n - 1) : 0];
}

void pcs_view_show(struct pcs_report_view *view, enum pcs_view_figure figure)
{
    for (int c = 0; c < view->columns_n; c++)
        view->columns[c].figure = figure;
}
