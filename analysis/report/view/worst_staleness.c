#include "analysis/report/view/worst_staleness.h"

#include <math.h>

#define LISTED_MAX 8

static double mean_of(const struct pcs_report *report, const struct pcs_view_row *row)
{
    return pcs_view_value(report, NULL, row->group, PCS_VIEW_AGE_MAX).mean;
}

/** @return the greatest staleness in the runs of a row, or 0 if the table already shows it */
static double worst_of(const struct pcs_report *report, const struct pcs_view_row *row)
{
    double worst = 0;

    for (int i = 0; i < row->group->members_n; i++)
        worst = fmax(worst, report->runs[row->group->members[i]].summary.figures.staleness_max);
    return worst > mean_of(report, row) ? worst : 0;
}

/** @param n  receives the number of rows that hide a worst case */
static const struct pcs_view_row *find_worst(const struct pcs_report *report,
                                             const struct pcs_report_view *view, int *n)
{
    const struct pcs_view_row *found = NULL;
    double most = 0;

    for (const struct pcs_view_row *row = view->rows; row < view->rows + view->rows_n; row++) {
        const double worst = worst_of(report, row);
        if (worst == 0 || (view->is_brief && !row->is_in_front))
            continue;
        ++*n;
        if (!found || worst > most ||
            (worst == most && pcs_group_precedes(report, row->group, found->group))) {
            found = row;
            most = worst;
        }
    }
    return found;
}

void pcs_view_explain_max(const struct pcs_report *report, const struct pcs_report_view *view,
                          struct pcs_string *legend)
{
    int n = 0;
    const struct pcs_view_row *worst = find_worst(report, view, &n);
    const char *separator = "";
    char mean[PCS_VIEW_TEXT_SIZE];

    if (!worst)
        return;
    if (view->is_brief) {
        pcs_view_text(mean_of(report, worst), PCS_VIEW_AGE_MAX, mean);
        pcs_string_add(legend, " Max is a mean too: the worst run behind %s had %.0f.", mean,
                       worst_of(report, worst));
        return;
    }
    pcs_string_add(legend, " Max is a mean over the runs; the worst run reached");
    for (const struct pcs_view_row *row = view->rows; row < view->rows + view->rows_n; row++) {
        if (row != worst && (n > LISTED_MAX || worst_of(report, row) == 0))
            continue;
        pcs_string_add(legend, "%s %.0f (%s)", separator, worst_of(report, row),
                       pcs_string_text(&row->name));
        separator = ",";
    }
    pcs_string_add(legend, ".");
}
