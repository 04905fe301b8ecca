#include "analysis/report/congestion_view.h"

#include <inttypes.h>

_Static_assert(PCS_BUSY_LINKS_MAX <= PCS_CONGESTION_ROWS_MAX, "a row for each busy link");

#define ROUND_SPAN                                                                                 \
    "from its first call until the last rank has the sum. Waiting ends with the call or timer "    \
    "that the round needed last"
#define LOAD_MEANING                                                                               \
    "The load is the time that a link needs for a round's traffic at its full rate."

static void add_link(struct pcs_congestion_view *view, const char *first, const char *second,
                     const struct pcs_busy_link *link)
{
    struct pcs_congestion_link *row = &view->links[view->links_n++];

    *row = (struct pcs_congestion_link){
        .cells = {first, second, row->figures[0], row->figures[1], row->figures[2]}};
    pcs_figure_text(link->bytes, "bytes", row->figures[0]);
    pcs_figure_text(link->load_s, "s", row->figures[1]);
    snprintf(row->figures[2], sizeof row->figures[2], "%d", link->peak_flows);
}

static void add_row(struct pcs_congestion_view *view, const char *name,
                    struct pcs_breakdown_row round)
{
    struct pcs_congestion_row *row = &view->rows[view->rows_n++];

    row->name = name;
    row->round = round;
}

static void summarize(const struct pcs_breakdown_row *mean, struct pcs_congestion_view *view)
{
    const double total_s = pcs_breakdown_total_s(mean);
    char total[PCS_FIGURE_TEXT_SIZE];
    int largest = 0;

    for (int part = 1; part < PCS_ROUND_PARTS; part++)
        largest = mean->parts_s[part] > mean->parts_s[largest] ? part : largest;
    pcs_figure_text(total_s, "s", total);
    snprintf(view->summary, sizeof view->summary, "A round takes %s " ROUND_SPAN ".", total);
    if (total_s <= 0)
        return;
    char contention[64] = "";
    if (largest != PCS_SPENT_CONTENTION)
        snprintf(contention, sizeof contention, "; contention takes %.0f %%",
                 100 * mean->parts_s[PCS_SPENT_CONTENTION] / total_s);
    snprintf(view->heading, sizeof view->heading,
             "The largest part of a round is %s, with %.0f %%%s", pcs_round_part_names[largest],
             100 * mean->parts_s[largest] / total_s, contention);
}

static void describe_one(const struct pcs_congestion *c, struct pcs_congestion_view *view)
{
    char seed[64] = "";

    view->rows_heading = "Round";
    add_row(view, "mean", pcs_congestion_mean(c));
    summarize(&view->rows[0].round, view);
    if (c->runs_n > 1)
        snprintf(seed, sizeof seed, " of seed %" PRIu64, c->first_seed);
    snprintf(view->slowest_name, sizeof view->slowest_name, "slowest (%" PRIu32 "%s)",
             c->slowest.round, seed);
    if (c->rounds_n > 1)
        add_row(view, view->slowest_name, c->slowest);
    snprintf(view->links_heading, sizeof view->links_heading,
             "These are the busiest links%s, and the busiest of each other class. " LOAD_MEANING,
             seed);
    view->link_headings[0] = "Link";
    view->link_headings[1] = "Class";
    for (int i = 0; i < c->links_n; i++)
        add_link(view, c->links[i].name, c->links[i].link_class, &c->links[i]);
}

static void describe_many(const struct pcs_report *report, const struct pcs_report_view *of_report,
                          struct pcs_congestion_view *view)
{
    const int n = report->congested_n < PCS_CONGESTION_ROWS_MAX ? report->congested_n
                                                                : PCS_CONGESTION_ROWS_MAX;

    view->rows_heading = view->link_headings[0] = "Setting";
    view->link_headings[1] = "Busiest link";
    snprintf(view->summary, sizeof view->summary,
             "Each row divides the mean round, " ROUND_SPAN ".");
    snprintf(view->links_heading, sizeof view->links_heading,
             "The links are those of each setting's first run. " LOAD_MEANING);
    for (int i = 0; i < n; i++) {
        const struct pcs_report_group *group = &report->groups[report->congested[i].group];
        const struct pcs_congestion *c = &report->congested[i].congestion;
        const char *place = pcs_view_place(report, of_report, group);
        const char *name = *place ? place : pcs_report_common(report, group).kind;
        add_row(view, name, pcs_congestion_mean(c));
        if (c->links_n > 0)
            add_link(view, name, c->links[0].name, &c->links[0]);
    }
    if (n < report->congested_n)
        snprintf(
            view->note, sizeof view->note,
            "The first %d of %d settings are shown. A report on one run's folder has its details.",
            n, report->congested_n);
}

bool pcs_congestion_view_make(const struct pcs_report *report,
                              const struct pcs_report_view *of_report,
                              struct pcs_congestion_view *view)
{
    if (report->congested_n == 0)
        return false;
    *view = (struct pcs_congestion_view){
        .heading = "Where the time of a round goes",
        .link_headings = {NULL, NULL, "Per round", "Load", "Peak flows"}};
    if (report->groups_n == 1)
        describe_one(&report->congested[0].congestion, view);
    else
        describe_many(report, of_report, view);
    return true;
}
