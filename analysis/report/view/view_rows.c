/*
 * The rows of a report's table: each baseline, followed by the settings that are compared with it.
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/labels/shorten.h"
#include "analysis/report/view/report_view.h"
#include "sim/base/text/allocate.h"

static int compare_rows(const void *left, const void *right)
{
    const struct pcs_view_row *a = left, *b = right;

    if (a->leader != b->leader)
        return a->leader - b->leader;
    return (a->group > b->group) - (a->group < b->group);
}

/** A run alone is named after its kind. */
static void name_row(const struct pcs_settings *settings, int group, struct pcs_string *name)
{
    if (settings->telling_n == 0)
        pcs_string_add(name, "%s", pcs_dimension_level(settings->keys, group)->value);
    for (int k = 0; k < settings->telling_n; k++) {
        [[gnu::cleanup(pcs_string_fini)]] struct pcs_string value = {};
        pcs_settings_label_value(settings, k, group, &value);
        pcs_label_append(name, value.length > 0 ? pcs_string_text(&value) : "-");
    }
}

void pcs_report_view_add_rows(const struct pcs_report *report, struct pcs_report_view *view)
{
    const struct pcs_settings *settings = &view->settings;
    [[gnu::cleanup(pcs_free)]] int *leaders = pcs_report_find_baselines(report);

    view->rows = PCS_NEW(struct pcs_view_row, report->groups_n);
    for (int g = 0; g < report->groups_n; g++) {
        struct pcs_view_row *row = &view->rows[view->rows_n++];
        row->group = &report->groups[g];
        row->number = g;
        row->leader = leaders[g];
        name_row(settings, g, &row->name);
    }
    qsort(view->rows, (size_t)view->rows_n, sizeof *view->rows, compare_rows);
    if (settings->telling_n == 0)
        pcs_string_add(&view->rows_heading, "kind");
    for (int k = 0; k < settings->telling_n; k++)
        pcs_label_append(&view->rows_heading,
                         pcs_settings_short_name(settings, settings->telling[k]));
    pcs_labels_number_repeats(&view->rows->name, sizeof *view->rows, view->rows_n);
}

void pcs_view_name_group(const struct pcs_report *report, const struct pcs_report_view *view,
                         const struct pcs_report_group *group, const char *kind,
                         struct pcs_string *name)
{
    const char *place = pcs_view_place(report, view, group);

    if (view->settings.telling_n > 0 && view->settings.telling[0] == view->settings.keys) {
        place += strcspn(place, ",");
        place += strspn(place, ", ");
    }
    if (*place)
        pcs_string_add(name, "%s (%s)", kind, place);
    else
        pcs_string_add(name, "%s", kind);
}
