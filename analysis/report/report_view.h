/*
 * What a report says first: a sentence with its number, and a small table behind it. The terminal
 * and the page print the same.
 */
#ifndef PCS_ANALYSIS_REPORT_REPORT_VIEW_H
#define PCS_ANALYSIS_REPORT_REPORT_VIEW_H

#include "analysis/html/page.h"
#include "analysis/report/report.h"

#define PCS_VIEW_KEYS_MAX 16
#define PCS_VIEW_COLUMNS_MAX 6
#define PCS_VIEW_FRONT_MAX 8
#define PCS_VIEW_TEXT_SIZE 256

/** What a cell shows of a group. */
enum pcs_view_figure {
    PCS_VIEW_STEP,    /**< seconds that a step takes */
    PCS_VIEW_CALL,    /**< seconds that a call takes */
    PCS_VIEW_ON_TIME, /**< share of the gradients that count in their own step */
    PCS_VIEW_AGE,     /**< steps by which gradients are late, on average */
    PCS_VIEW_LOSS,    /**< of the training, at the end */
    PCS_VIEW_FIGURES_N,
};

/** @return NAN when the group has no such figure */
struct pcs_estimate pcs_view_value(const struct pcs_report *report,
                                   const struct pcs_report_group *group,
                                   enum pcs_view_figure figure);

/** Write a value as people read it, such as "31.5 ms" or "97 %"; a dash for NAN. */
void pcs_view_text(double value, enum pcs_view_figure figure, char text[PCS_VIEW_TEXT_SIZE]);

struct pcs_view_column {
    char heading[PCS_VIEW_TEXT_SIZE];
    enum pcs_view_figure figure;
};

struct pcs_view_row {
    char name[PCS_VIEW_TEXT_SIZE];
    const struct pcs_report_group *groups[PCS_VIEW_COLUMNS_MAX]; /**< of each column, or NULL */
};

struct pcs_report_view {
    const char *keys[PCS_VIEW_KEYS_MAX]; /**< in which groups differ, and that tell the others */
    int keys_n;
    enum pcs_view_figure figure;         /**< that tells most of these runs: a step, or a call */
    const struct pcs_report_group *best; /**< that the headline speaks of; NULL: none */
    char headline[PCS_VIEW_TEXT_SIZE], emphasis[PCS_VIEW_TEXT_SIZE], price[PCS_VIEW_TEXT_SIZE],
        certainty[PCS_VIEW_TEXT_SIZE];
    char rows_heading[PCS_VIEW_TEXT_SIZE];
    struct pcs_view_column columns[PCS_VIEW_COLUMNS_MAX];
    int columns_n;
    bool has_figures; /**< columns are figures, not values of a key */
    struct pcs_view_row *rows;
    int rows_n;
};

/** @return 0, or -1 when there is no memory; @p view is for pcs_report_view_fini() in any case */
int pcs_report_view_make(const struct pcs_report *report, struct pcs_report_view *view);
void pcs_report_view_fini(struct pcs_report_view *view);

/** Write the values of the keys in which groups differ, such as "solo, ranks=64". */
void pcs_view_place(const struct pcs_report *report, const struct pcs_report_view *view,
                    const struct pcs_report_group *group, char text[PCS_VIEW_TEXT_SIZE]);

/** Rows that are shown in front: all, or some at equal distances. */
int pcs_view_front_n(const struct pcs_report_view *view);
const struct pcs_view_row *pcs_view_front(const struct pcs_report_view *view, int i);

/** Find the sentences; the rest of the view is there. */
void pcs_report_view_say(const struct pcs_report *report, struct pcs_report_view *view);

/** Say between what the share on time lies, or the loss. @return whether groups differ in it */
bool pcs_report_view_say_figure(const struct pcs_report *report, enum pcs_view_figure figure,
                                char text[PCS_VIEW_TEXT_SIZE]);

#endif
