/*
 * The parts of rounds as stacked bars, and the costliest links as a table.
 */
#include <math.h>

#include "analysis/figure_text.h"
#include "analysis/html/page.h"
#include "analysis/report/view/congestion_view.h"

static const char *const colours[PCS_ROUND_PARTS] = {[PCS_SPENT_WAITING] = PCS_COLOUR_WAITING,
                                                     [PCS_SPENT_HOST] = PCS_COLOUR_COMPUTING,
                                                     [PCS_SPENT_TRANSFER] =
                                                         PCS_COLOUR_COMMUNICATION,
                                                     [PCS_SPENT_CONTENTION] = PCS_COLOUR_CONTENTION,
                                                     [PCS_SPENT_NOISE] = PCS_COLOUR_NOISE};

static void put_legend(const struct pcs_congestion_view *view, FILE *out)
{
    fputs("<p>", out);
    pcs_page_text(out, view->summary);
    fputs(" The parts are", out);
    for (int part = 0; part < view->parts_n; part++)
        fprintf(out, "%s <span class=\"key %s\">%s</span>",
                part == 0                  ? ""
                : part < view->parts_n - 1 ? ","
                                           : " and",
                colours[part], pcs_round_part_names[part]);
    fputs(".</p>\n", out);
}

static void put_bar(const struct pcs_breakdown_row *round, double longest_s, FILE *out)
{
    char text[PCS_FIGURE_TEXT_SIZE];

    fputs("<td><div class=\"stack\">", out);
    for (int part = 0; part < PCS_ROUND_PARTS; part++) {
        if (round->parts_s[part] <= 0)
            continue;
        pcs_figure_text(round->parts_s[part], "s", text);
        fprintf(out, "<i class=\"%s\" title=\"%s: %s\" style=\"width: %.2f%%\">", colours[part],
                pcs_round_part_names[part], text, 100 * round->parts_s[part] / longest_s);
        pcs_page_text(out, text);
        fputs("</i>", out);
    }
    fputs("</div></td>\n", out);
    pcs_figure_text(pcs_breakdown_total_s(round), "s", text);
    pcs_page_element(out, PCS_NUMBER, "%s", text);
}

static void put_rounds(const struct pcs_congestion_view *view, FILE *out)
{
    double longest_s = 0;

    for (int i = 0; i < view->rows_n; i++)
        longest_s = fmax(longest_s, pcs_breakdown_total_s(&view->rows[i].round));
    pcs_page_table(out, "times", "Where the time of a round goes");
    pcs_page_element(out, PCS_HEADING, "%s", view->rows_heading);
    pcs_page_element(out, PCS_HEADING, "Parts");
    pcs_page_element(out, PCS_HEADING_OF_NUMBERS, "Sum");
    fputs("<tbody>\n", out);
    for (int i = 0; i < view->rows_n; i++) {
        pcs_page_row(out, false, view->rows[i].name);
        put_bar(&view->rows[i].round, longest_s, out);
    }
    fputs("</table></div>\n", out);
}

static void put_links(const struct pcs_congestion_view *view, FILE *out)
{
    pcs_page_element(out, "p class=\"note\"", "%s", view->links_heading);
    pcs_page_table(out, "full", "The links that cost the most time");
    for (int c = 0; c < PCS_CONGESTION_LINK_COLUMNS; c++)
        pcs_page_element(out, c < 2 ? PCS_HEADING : PCS_HEADING_OF_NUMBERS, "%s",
                         view->link_headings[c]);
    fputs("<tbody>\n", out);
    for (int i = 0; i < view->links_n; i++) {
        pcs_page_row(out, false, view->links[i].cells[0]);
        for (int c = 1; c < PCS_CONGESTION_LINK_COLUMNS; c++)
            pcs_page_element(out, c < 2 ? "td" : PCS_NUMBER, "%s", view->links[i].cells[c]);
    }
    fputs("</table></div>\n", out);
}

void pcs_congestion_view_page(const struct pcs_congestion_view *view, FILE *out)
{
    pcs_page_element(out, "h2", "%s", view->heading);
    put_legend(view, out);
    put_rounds(view, out);
    if (view->links_n > 0)
        put_links(view, out);
    if (*view->note)
        pcs_page_element(out, "p class=\"note\"", "%s", view->note);
}
