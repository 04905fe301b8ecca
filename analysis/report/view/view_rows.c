/*
 * The rows of a report's table: each baseline, followed by the settings that are compared with it.
 */
#include <stdlib.h>
#include <sys/param.h>

#include "analysis/labels/shorten.h"
#include "analysis/report/view/report_view.h"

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
        struct pcs_string value = {0};
        pcs_settings_label_value(settings, k, group, &value);
        pcs_label_append(name, value.length > 0 ? pcs_string_text(&value) : "-");
        name->failed |= pcs_string_fini(&value) < 0;
    }
}

int pcs_report_view_add_rows(const struct pcs_report *report, struct pcs_report_view *view)
{
    const struct pcs_settings *settings = &view->settings;
    int *leaders = calloc((size_t)report->groups_n, sizeof *leaders);

    if (leaders && pcs_report_find_baselines(report, leaders) == 0)
        view->rows = calloc((size_t)report->groups_n, sizeof *view->rows);
    for (int g = 0; leaders && view->rows && g < report->groups_n; g++) {
        struct pcs_view_row *row = &view->rows[view->rows_n++];
        row->group = &report->groups[g];
        row->number = g;
        row->leader = leaders[g];
        name_row(settings, g, &row->name);
    }
    free(leaders);
    if (!view->rows)
        return -1;
    qsort(view->rows, (size_t)view->rows_n, sizeof *view->rows, compare_rows);
    if (settings->telling_n == 0)
        pcs_string_add(&view->rows_heading, "kind");
    for (int k = 0; k < settings->telling_n; k++)
        pcs_label_append(&view->rows_heading,
                         pcs_settings_short_name(settings, settings->telling[k]));
    return pcs_labels_number_repeats(&view->rows->name, sizeof *view->rows, view->rows_n);
}

/* ---- the rows in front ----------------------------------------------------------------------- */

/** @return the end of the rows from @p first on that have one baseline */
static int end_of_block(const struct pcs_report_view *view, int first)
{
    int end = first + 1;

    while (end < view->rows_n && view->rows[end].leader == view->rows[first].leader)
        end++;
    return end;
}

/** @return whether item @p i is one of @p wanted that stand at equal distances among @p all */
static bool is_picked(int i, int all, int wanted)
{
    if (wanted >= all)
        return true;
    const int64_t nearest = ((int64_t)i * (wanted - 1) + all - 2) / (all - 1);
    return nearest * (all - 1) / (wanted - 1) == i;
}

static bool is_cited(const struct pcs_report_view *view, int group)
{
    for (int i = 0; i < view->cited_n; i++) {
        if (view->cited[i]->number == group || view->cited[i]->reference == group)
            return true;
    }
    return false;
}

void pcs_report_view_choose_front(struct pcs_report_view *view, bool wants_all)
{
    int blocks_n = 0, largest = 1;

    for (int first = 0, end; first < view->rows_n; first = end, blocks_n++) {
        end = end_of_block(view, first);
        largest = MAX(largest, end - first);
    }
    const bool shows_all = wants_all || view->rows_n <= PCS_VIEW_FRONT_MAX;
    const int whole_n = PCS_VIEW_FRONT_MAX / largest;
    for (int first = 0, end, block = 0; first < view->rows_n; first = end, block++) {
        bool has_best = false, has_front = false;
        end = end_of_block(view, first);
        for (int i = first; i < end; i++)
            has_best |= view->rows[i].group == view->best;
        for (int i = first; i < end; i++) {
            view->rows[i].is_in_front =
                shows_all || view->rows[i].group == view->best ||
                is_cited(view, view->rows[i].number) ||
                (whole_n > 1 ? has_best || is_picked(block, blocks_n, whole_n)
                             : is_picked(i, view->rows_n, PCS_VIEW_FRONT_MAX));
            has_front |= view->rows[i].is_in_front;
        }
        view->rows[first].is_in_front |= has_front;
    }
    for (int i = 0; i < view->rows_n; i++)
        view->front_n += view->rows[i].is_in_front;
}
