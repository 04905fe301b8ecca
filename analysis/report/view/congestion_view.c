#include "analysis/report/view/congestion_view.h"

#include <inttypes.h>
#include <math.h>

static_assert(PCS_BUSY_LINKS_MAX <= PCS_CONGESTION_ROWS_MAX, "a row for each busy link");

#define ROUND_SPAN                                                                                 \
    "from its first call until the last rank has the sum. Waiting ends with the call or timer "    \
    "that the round needed last"
#define COLUMNS_MEANING                                                                            \
    "Lost is what a round's critical path loses on a link, to other messages or to a rate below "  \
    "the nominal one. The load is the time that the link needs for a round's traffic."
#define NO_LOSSES                                                                                  \
    "This result has no lost times, and the load alone does not show which "                       \
    "link cost time."

static void add_link(struct pcs_congestion_view *view, const char *first, const char *second,
                     const struct pcs_busy_link *link)
{
    struct pcs_congestion_link *row = &view->links[view->links_n++];

    *row = (struct pcs_congestion_link){.cells = {first, second}, .figures = {"-", "-"}};
    for (int c = 2; c < PCS_CONGESTION_LINK_COLUMNS; c++)
        row->cells[c] = row->figures[c - 2];
    if (link->lost_s > 0)
        pcs_figure_text(link->lost_s, "s", row->figures[0]);
    else if (!isnan(link->lost_s))
        snprintf(row->figures[0], sizeof row->figures[0], "0");
    if (!isnan(link->rate_share))
        snprintf(row->figures[1], sizeof row->figures[1], "%.3g %%", 100 * link->rate_share);
    pcs_figure_text(link->bytes, "bytes", row->figures[2]);
    pcs_figure_text(link->load_s, "s", row->figures[3]);
    snprintf(row->figures[4], sizeof row->figures[4], "%d", link->peak_flows);
}

static void note_degraded(const struct pcs_congestion *c, struct pcs_congestion_view *view)
{
    char lost[PCS_FIGURE_TEXT_SIZE],
        cost[PCS_FIGURE_TEXT_SIZE + 64] = "slow down no single message on the critical path";

    if (c->degraded_n == 0)
        return;
    pcs_figure_text(c->degradation_s, "s", lost);
    if (c->degradation_s > 0)
        snprintf(cost, sizeof cost, "add %s to the transfer of a round", lost);
    snprintf(view->note, sizeof view->note,
             "Links in use below their nominal rate: %d, counted in each direction. The lowest is "
             "%s, with %.3g %%. They %s.",
             c->degraded_n, c->most_degraded.name, 100 * c->most_degraded.rate_share, cost);
}

/** @return what the first link is, which depends on whether any time was lost */
static const char *find_order(const struct pcs_congestion *c)
{
    if (isnan(c->contention_s))
        return "These are the busiest links";
    return c->contention_s + c->degradation_s > 0
               ? "These are the links that cost the most time"
               : "No link cost time on the critical path. These are the busiest links";
}

static void add_row(struct pcs_congestion_view *view, const char *name,
                    struct pcs_breakdown_row round)
{
    struct pcs_congestion_row *row = &view->rows[view->rows_n++];

    row->name = name;
    row->round = round;
    if (round.parts_s[PCS_SPENT_NOISE] > 0)
        view->parts_n = PCS_ROUND_PARTS;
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
             "%s%s, and the first of each other class. %s", find_order(c), seed,
             isnan(c->contention_s) ? NO_LOSSES : COLUMNS_MEANING);
    note_degraded(c, view);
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
    view->link_headings[1] = "Link";
    snprintf(view->summary, sizeof view->summary,
             "Each row divides the mean round, " ROUND_SPAN ".");
    bool lacks_losses = false;
    for (int i = 0; i < n; i++) {
        const struct pcs_report_group *group = &report->groups[report->congested[i].group];
        const struct pcs_congestion *c = &report->congested[i].congestion;
        const char *place = pcs_view_place(report, of_report, group);
        const char *name = *place ? place : pcs_report_common(report, group).kind;
        add_row(view, name, pcs_congestion_mean(c));
        if (c->links_n > 0)
            add_link(view, name, c->links[0].name, &c->links[0]);
        lacks_losses |= isnan(c->contention_s);
    }
    snprintf(view->links_heading, sizeof view->links_heading,
             "Each link is the one that cost the most time in its setting's first run, or else the "
             "busiest. " COLUMNS_MEANING "%s",
             lacks_losses ? " " NO_LOSSES : "");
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
        .parts_n = PCS_SPENT_NOISE,
        .link_headings = {NULL, NULL, "Lost", "Rate", "Per round", "Load", "Peak flows"}};
    if (report->groups_n == 1)
        describe_one(&report->congested[0].congestion, view);
    else
        describe_many(report, of_report, view);
    return true;
}
