/*
 * What a report says first: a sentence with its number, the caveats, and a small table. The
 * terminal and the page print the same.
 */
#ifndef PCS_ANALYSIS_REPORT_REPORT_VIEW_H
#define PCS_ANALYSIS_REPORT_REPORT_VIEW_H

#include "analysis/report/settings.h"
#include "analysis/report/view_figures.h"
#include "sim/base/text/words.h"

#define PCS_VIEW_COLUMNS_MAX 6
#define PCS_VIEW_FRONT_MAX 8

struct pcs_view_column {
    struct pcs_string heading;
    enum pcs_view_figure figure;
};

struct pcs_view_row {
    struct pcs_string name;
    const struct pcs_report_group *groups[PCS_VIEW_COLUMNS_MAX]; /**< of each column, or NULL */
};

struct pcs_report_view {
    struct pcs_settings settings;
    enum pcs_view_figure figure;         /**< that tells most of these runs */
    const struct pcs_report_group *best; /**< that the headline speaks of; NULL: none */
    struct pcs_string headline, emphasis, price, certainty;
    struct pcs_words decisive, minor; /**< the caveats before and after the table */
    struct pcs_string rows_heading;
    struct pcs_view_column columns[PCS_VIEW_COLUMNS_MAX];
    int columns_n;
    bool has_figures; /**< columns are figures, not values of a key */
    struct pcs_view_row *rows;
    int rows_n;
    int front_n; /**< rows that are shown in front: all with details, otherwise a few */
};

/** @return 0, or -1 when there is no memory; @p view is for pcs_report_view_fini() in any case */
int pcs_report_view_make(const struct pcs_report *report, struct pcs_report_view *view);
void pcs_report_view_fini(struct pcs_report_view *view);

/** @return the values of the keys in which groups differ, such as "solo, ranks=64" */
static inline const char *pcs_view_place(const struct pcs_report *report,
                                         const struct pcs_report_view *view,
                                         const struct pcs_report_group *group)
{
    return pcs_string_text(&view->settings.labels[group - report->groups]);
}

/** @return whether a table of step times needs a second one beside it, with the goodput */
static inline bool pcs_view_adds_goodput(const struct pcs_report_view *view)
{
    return view->figure == PCS_VIEW_GOODPUT && !view->has_figures;
}

/** Let all columns of a table whose columns are the values of a key show another figure. */
void pcs_view_show(struct pcs_report_view *view, enum pcs_view_figure figure);

/** @return row @p i of those in front, which stand at equal distances */
const struct pcs_view_row *pcs_view_front(const struct pcs_report_view *view, int i);

/** Find the sentences; the rest of the view is there. */
void pcs_report_view_say(const struct pcs_report *report, struct pcs_report_view *view);

/** Word each caveat once, however many groups have it. @return 0, or -1 when out of memory */
int pcs_report_view_add_caveats(const struct pcs_report *report, struct pcs_report_view *view);

/** Write a heading with the range of the on-time share, the loss or the goodput.
 *  @return whether groups differ in it */
bool pcs_report_view_say_figure(const struct pcs_report *report, enum pcs_view_figure figure,
                                struct pcs_string *text);

#endif
