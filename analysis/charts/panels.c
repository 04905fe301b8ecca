#include "analysis/charts/panels.h"

#include <gsl/gsl_minmax.h>

#include "analysis/charts/gnuplot_text.h"
#include "sim/base/text/dictionary.h"

#define LEGEND_SAMPLE_WIDTH 44
#define LEGEND_GAP 26
#define PADDING 6

void pcs_panels_put_styles(const struct pcs_report *report, const struct pcs_classes *series,
                           const bool *is_drawn, FILE *out)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary kinds = {};
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string list = {};

    for (int i = 0; i < report->runs_n; i++)
        pcs_dictionary_add_text(&kinds, report->runs[i].summary.kind);
    for (int i = 0; i < kinds.n; i++)
        pcs_string_add(&list, "%s ", (const char *)pcs_dictionary_key(&kinds, i));
    fputs("report_kinds = ", out);
    pcs_gnuplot_string(pcs_string_text(&list), out);
    fprintf(out, "\nseries = %d\narray series_kind[series]\n", series->n);
    for (int i = 0; i < series->n; i++) {
        fprintf(out, "series_kind[%d] = ", i + 1);
        pcs_gnuplot_string(pcs_report_common(report, &report->groups[series->first[i]]).kind, out);
        fputc('\n', out);
        if (is_drawn && !is_drawn[i])
            fprintf(out, "unseen = unseen . '%d '\n", i + 1);
    }
    fputs("eval set_series_styles\n", out);
}

/* ---- sizes -------------------------------------------------------------------------------- */

static int panel_title_length(const struct pcs_panel_page *page)
{
    return page->axis_width / PCS_CHARACTER_WIDTH;
}

void pcs_panels_arrange(struct pcs_panel_page *page, int n, int columns, int axis_width)
{
    const struct pcs_classes *panels = page->panels;
    int lines = 0;

    page->n = n;
    page->columns = columns;
    page->rows = (n + columns - 1) / columns;
    page->axis_width = axis_width;
    for (int i = 0; page->names_panels && i < panels->n; i++) {
        const char *label = pcs_classes_label(panels, i);
        lines = GSL_MAX(lines, pcs_gnuplot_measure(label, panel_title_length(page)).lines);
    }
    page->top = 10 + lines * PCS_LINE_HEIGHT + (lines > 0 ? PADDING : 0);
}

struct pcs_panel_page pcs_panels_plan(const struct pcs_classes *panels, int n, const char *title,
                                      enum pcs_medium medium)
{
    struct pcs_panel_page page = {.panels = panels,
                                  .title = title,
                                  .is_figure = medium == PCS_AS_FIGURE,
                                  .names_panels = (medium == PCS_AS_FIGURE ? n : panels->n) > 1,
                                  .axis_height = 240,
                                  .left = 96,
                                  .right = 16,
                                  .bottom = 66};
    const int columns = n <= 3 ? (medium == PCS_ON_WEB_PAGE ? GSL_MAX(n, 1) : 1) : n <= 6 ? 2 : 3;
    const int width = GSL_MIN(PCS_COLUMN_WIDTH, 2 * PCS_COLUMN_WIDTH / columns);

    pcs_panels_arrange(&page, GSL_MIN(n, PCS_PANELS_PER_PAGE), columns,
                       width - page.left - page.right);
    return page;
}

int pcs_panels_notes_length(const struct pcs_panel_page *page)
{
    return pcs_panels_width(page) / PCS_CHARACTER_WIDTH - 1;
}

int pcs_panels_width(const struct pcs_panel_page *page)
{
    return page->columns * (page->left + page->axis_width + page->right);
}

static int title_length(const struct pcs_panel_page *page)
{
    return pcs_panels_width(page) / PCS_CHARACTER_WIDTH;
}

static int title_height(const struct pcs_panel_page *page)
{
    if (!*page->title)
        return PADDING;
    return 2 * PADDING +
           PCS_LINE_HEIGHT * pcs_gnuplot_measure(page->title, title_length(page)).lines;
}

static int entry_length(const struct pcs_panel_page *page)
{
    return (pcs_panels_width(page) - LEGEND_SAMPLE_WIDTH - LEGEND_GAP) / PCS_CHARACTER_WIDTH;
}

static int entry_width(const struct pcs_panel_page *page)
{
    return LEGEND_SAMPLE_WIDTH + PCS_CHARACTER_WIDTH * page->legend.length + LEGEND_GAP;
}

static int legend_rows(const struct pcs_panel_page *page)
{
    const int columns = pcs_panels_width(page) / entry_width(page);

    return (page->legend.entries + columns - 1) / columns;
}

static int header_height(const struct pcs_panel_page *page)
{
    return title_height(page) + legend_rows(page) * page->legend.lines * PCS_LINE_HEIGHT;
}

int pcs_panels_height(const struct pcs_panel_page *page)
{
    return header_height(page) + page->rows * (page->top + page->axis_height + page->bottom) +
           page->footer;
}

/* ---- the legend --------------------------------------------------------------------------- */

void pcs_panels_plan_entry(struct pcs_panel_page *page, const char *label)
{
    const struct pcs_text_size size = pcs_gnuplot_measure(label, entry_length(page));

    page->legend.entries++;
    page->legend.length = GSL_MAX(page->legend.length, size.length);
    page->legend.lines = GSL_MAX(page->legend.lines, size.lines);
}

/* gnuplot's own layout depends on the format, and leaves no room for labels of several lines. */
void pcs_panels_put_entry(const struct pcs_panel_page *page, int number, const char *label,
                          FILE *out)
{
    const int rows = legend_rows(page), columns = (page->legend.entries + rows - 1) / rows;
    const int width = pcs_panels_width(page);
    const int x = (width - columns * entry_width(page) + LEGEND_GAP) / 2 +
                  number / rows * entry_width(page) + LEGEND_SAMPLE_WIDTH;
    const int y = title_height(page) + number % rows * page->legend.lines * PCS_LINE_HEIGHT +
                  PCS_LINE_HEIGHT / 2;

    fputs(" title ", out);
    pcs_gnuplot_wrapped(label, entry_length(page), out);
    fprintf(out, " at screen %.4f, screen %.4f", (double)x / width,
            1 - (double)y / pcs_panels_height(page));
}

/* ---- pages -------------------------------------------------------------------------------- */

void pcs_panels_begin_page(const struct pcs_panel_page *page, int number, FILE *out)
{
    const double width = pcs_panels_width(page), height = pcs_panels_height(page);

    if (number == 1 && page->panels->n > PCS_PANELS_PER_PAGE)
        fputs("\npng_zoom = 1\n", out);
    fprintf(out, "\ndo for [format in formats_of(%d)] {\n    eval terminal(format, %.0f, %.0f)\n",
            number, width, height);
    if (number == 1)
        fputs("    set output out . '.' . format\n", out);
    else
        fprintf(out, "    set output out . '-page-%d.' . format\n", number);
    fputs("    set key inside Left reverse samplen 3\n    set "
          "multiplot title ",
          out);
    pcs_gnuplot_wrapped(page->title, title_length(page), out);
    fprintf(out,
            " noenhanced \\\n"
            "        layout %d, %d margins %.4f, %.4f, %.4f, %.4f spacing %.4f, %.4f\n",
            page->rows, page->columns, page->left / width, 1 - page->right / width,
            (page->footer + page->bottom) / height, 1 - (header_height(page) + page->top) / height,
            (page->left + page->right) / width, (page->bottom + page->top) / height);
}

void pcs_panels_end_page(FILE *out)
{
    fputs("    unset multiplot\n    set output\n}\n", out);
}

void pcs_panels_put_title(const struct pcs_panel_page *page, int panel, FILE *out)
{
    if (!page->names_panels)
        return;
    fputs("    set title ", out);
    pcs_gnuplot_wrapped(pcs_classes_label(page->panels, panel), panel_title_length(page), out);
    fputs(" offset 0, -0.6\n", out);
}

void pcs_panels_begin_panel(const struct pcs_panel_page *page, int panel, FILE *out)
{
    if (panel % PCS_PANELS_PER_PAGE == 0)
        pcs_panels_begin_page(page, 1 + panel / PCS_PANELS_PER_PAGE, out);
    pcs_panels_put_title(page, panel, out);
}

void pcs_panels_end_panel(const struct pcs_panel_page *page, int panel, FILE *out)
{
    if ((panel + 1) % PCS_PANELS_PER_PAGE == 0 || panel + 1 == page->panels->n)
        pcs_panels_end_page(out);
}
