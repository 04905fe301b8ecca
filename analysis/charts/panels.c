#include "analysis/charts/panels.h"

#include <string.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/gnuplot_text.h"

#define LINE_HEIGHT 26
#define LEGEND_SAMPLE_WIDTH 80

void pcs_panels_put_styles(const struct pcs_report *report, const struct pcs_classes *series,
                           FILE *out)
{
    fprintf(out, "series = %d\narray series_kind[series]\n", series->n);
    for (int i = 0; i < series->n; i++) {
        fprintf(out, "series_kind[%d] = ", i + 1);
        pcs_gnuplot_string(pcs_report_common(report, &report->groups[series->first[i]]).kind, out);
        fputc('\n', out);
    }
    fputs("eval set_series_styles\n", out);
}

static int widest_label(const struct pcs_classes *classes)
{
    size_t longest = 0;

    for (int i = 0; i < classes->n; i++)
        longest = GSL_MAX(longest, strlen(pcs_classes_label(classes, i)));
    return PCS_CHARACTER_WIDTH * (int)longest;
}

struct pcs_panel_page pcs_panels_plan(const struct pcs_classes *panels)
{
    const int n = GSL_MIN(panels->n, PCS_PANELS_PER_PAGE), title_width = widest_label(panels);
    struct pcs_panel_page page = {.left = 115, .right = 25, .bottom = 78, .top = n > 1 ? 32 : 8};

    page.columns = n == 4 ? 2 : GSL_MIN(n, 3);
    page.rows = (n + page.columns - 1) / page.columns;
    page.axis_width = GSL_MAX(n > 1 ? 380 : 580, title_width);
    page.axis_height = n > 1 ? 270 : 330;
    return page;
}

void pcs_panels_put_legend_place(struct pcs_panel_page *page, const struct pcs_classes *series,
                                 int entries, FILE *out)
{
    const int entry_width = LEGEND_SAMPLE_WIDTH + widest_label(series);

    page->width =
        GSL_MAX(page->columns * (page->left + page->axis_width + page->right), entry_width);
    const int columns = page->width / entry_width, rows = (entries + columns - 1) / columns;
    page->legend_height = LINE_HEIGHT * rows + 8;
    page->height =
        page->legend_height + page->rows * (page->top + page->axis_height + page->bottom);
    fprintf(out,
            "set key at screen 0.5, %.4f center top vertical maxrows %d Left reverse width 1\n",
            1 - 6.0 / page->height, rows);
}

void pcs_panels_begin_page(const struct pcs_panel_page *page, int number, FILE *out)
{
    const double width = page->width, height = page->height;

    fprintf(out, "\ndo for [format in formats] {\n    eval terminal(format, %d, %d)\n", page->width,
            page->height);
    if (number == 1)
        fputs("    set output out . '.' . format\n", out);
    else
        fprintf(out, "    set output out . '-page-%d.' . format\n", number);
    fprintf(out,
            "    set multiplot layout %d, %d margins %.4f, %.4f, %.4f, %.4f spacing %.4f, %.4f\n",
            page->rows, page->columns, page->left / width, 1 - page->right / width,
            page->bottom / height, 1 - (page->legend_height + page->top) / height,
            (page->left + page->right) / width, (page->bottom + page->top) / height);
}

void pcs_panels_end_page(FILE *out)
{
    fputs("    unset multiplot\n    set output\n}\n", out);
}

void pcs_panels_put_title(const struct pcs_classes *panels, int panel, FILE *out)
{
    if (panels->n == 1)
        return;
    fputs("    set title ", out);
    pcs_gnuplot_string(pcs_classes_label(panels, panel), out);
    fputs(" font '' offset 0, -0.6\n", out);
}
