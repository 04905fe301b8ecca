/*
 * The gnuplot commands of a chart: pages of panels under one legend. Sizes are in SVG pixels.
 */
#include <math.h>
#include <string.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/axes.h"
#include "analysis/charts/gnuplot_text.h"

#define PANELS_PER_PAGE 12
#define CHARACTER_WIDTH 8
#define LINE_HEIGHT 26
#define LEGEND_SAMPLE_WIDTH 80

struct page {
    int columns, rows;
    int axis_width, axis_height;  /**< of one panel */
    int left, bottom, top, right; /**< margins of one panel */
    int legend_rows, legend_height;
    int width, height;
};

/* ---- series ------------------------------------------------------------------------------- */

static const char *kind_of(const struct pcs_chart_layout *layout, int series)
{
    const int group = pcs_classes_first(&layout->series, series);

    return pcs_report_common(layout->report, &layout->report->groups[group]).kind;
}

static const char *label_of(const struct pcs_chart_layout *layout, int series)
{
    return layout->series.labels[pcs_classes_first(&layout->series, series)];
}

static bool has_series(const struct pcs_chart *chart, int series)
{
    for (int i = 0; i < chart->points_n; i++) {
        if (chart->points[i].series == series)
            return true;
    }
    return false;
}

static void put_styles(const struct pcs_chart_layout *layout, FILE *out)
{
    fprintf(out, "series = %d\narray series_kind[series]\n", layout->series.n);
    for (int i = 0; i < layout->series.n; i++) {
        fprintf(out, "series_kind[%d] = ", i + 1);
        pcs_gnuplot_string(kind_of(layout, i), out);
        fputc('\n', out);
    }
    fputs("eval set_series_styles\n", out);
}

/** The legend lists the series of all panels. */
static void put_legend(const struct pcs_chart *chart, FILE *out)
{
    for (int i = 0; i < chart->layout->series.n; i++) {
        if (!has_series(chart, i))
            continue;
        const struct pcs_dimension *x = &chart->layout->x;
        const bool is_level =
            isnan(x->levels[x->level_of[pcs_classes_first(&chart->layout->series, i)]].number);
        fprintf(out, ", \\\n         keyentry with %s linestyle %d title ",
                chart->bar_width > 0 ? "boxes"
                : is_level           ? "lines"
                                     : "linespoints",
                i + 1);
        pcs_gnuplot_string(label_of(chart->layout, i), out);
    }
}

static bool has_intervals(const struct pcs_chart *chart, int line)
{
    for (int i = 0; i < chart->points_n; i++) {
        if (chart->points[i].line == line && !isnan(chart->points[i].metric->interval.low))
            return true;
    }
    return false;
}

/** @param first  the first point of a line */
static void put_line(const struct pcs_chart *chart, const struct pcs_chart_point *first, FILE *out)
{
    static const char next[] = ", \\\n         ";
    const int line = first->line, style = first->series + 1;
    const bool has_bars = chart->bar_width > 0;

    if (isnan(first->x)) { /* The swept key does not apply to this kind: it is a level line. */
        const struct pcs_interval *interval = &first->metric->interval;
        if (!isnan(interval->low))
            fprintf(out,
                    "'+' using 1:(%.9e / y_unit):(%.9e / y_unit) with filledcurves linestyle %d "
                    "fillstyle transparent solid 0.12 notitle%s",
                    interval->low, interval->high, style, next);
        fprintf(out, "%.9e / y_unit with lines linestyle %d notitle", first->metric->value, style);
        return;
    }
    fprintf(out, "csv using (x_of(%d)):(y_of(3)) with %s linestyle %d notitle", line,
            has_bars ? "boxes" : "linespoints", style);
    if (!has_intervals(chart, line))
        return;
    fputs(next, out);
    fprintf(out,
            "csv using (x_of(%d)):(y_of(3)):(above_floor(y_of(4))):(y_of(5)) with yerrorbars "
            "linestyle %d "
            "%sdashtype 1 linewidth 1 pointsize 0 notitle",
            line, style, has_bars ? "linecolor rgb '#505050' " : "");
}

/* ---- panels and pages --------------------------------------------------------------------- */

static void put_panel(const struct pcs_chart *chart, const struct pcs_chart_point *points, int n,
                      bool has_legend, FILE *out)
{
    pcs_axes_write_y(chart, points, n, out);
    if (chart->layout->panels.n > 1) {
        fputs("    set title ", out);
        pcs_gnuplot_string(chart->layout->panels.labels[points->group], out);
        fputs(" font '' offset 0, -0.6\n", out);
    }
    fputs("    plot ", out);
    if (chart->type->is_speedup)
        fputs("1 with lines linecolor rgb '#808080' dashtype 3 notitle, \\\n         ", out);
    for (int i = 0; i < n; i++) {
        if (i > 0 && points[i].line == points[i - 1].line)
            continue;
        fputs(i > 0 ? ", \\\n         " : "", out);
        put_line(chart, &points[i], out);
    }
    if (has_legend)
        put_legend(chart, out);
    fputc('\n', out);
}

static void begin_page(const struct page *page, int number, FILE *out)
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

static void size_legend(const struct pcs_chart *chart, struct page *page)
{
    int entry_width = LEGEND_SAMPLE_WIDTH, entries = 0;

    for (int i = 0; i < chart->layout->series.n; i++) {
        const int length = (int)strlen(label_of(chart->layout, i));
        entry_width = GSL_MAX(entry_width, LEGEND_SAMPLE_WIDTH + CHARACTER_WIDTH * length);
        entries += has_series(chart, i);
    }
    page->width = GSL_MAX(page->width, entry_width);
    const int columns = page->width / entry_width;
    page->legend_rows = (entries + columns - 1) / columns;
    page->legend_height = LINE_HEIGHT * page->legend_rows + 8;
}

/** Choose the sizes, and write the x axis, whose labels depend on them and affect the margins. */
static struct page plan_page(const struct pcs_chart *chart, FILE *out)
{
    const int panels = GSL_MIN(chart->layout->panels.n, PANELS_PER_PAGE);
    struct page page = {.left = 115, .right = 25, .bottom = 78, .top = panels > 1 ? 32 : 8};

    page.columns = panels == 4 ? 2 : GSL_MIN(panels, 3);
    page.rows = (panels + page.columns - 1) / page.columns;
    page.axis_width = panels > 1 ? 380 : 580;
    page.axis_height = panels > 1 ? 270 : 330;
    for (int g = 0; g < chart->layout->report->groups_n; g++) {
        const int title_width = CHARACTER_WIDTH * (int)strlen(chart->layout->panels.labels[g]);
        page.axis_width = GSL_MAX(page.axis_width, title_width);
    }
    if (chart->bar_width > 0)
        page.axis_width = GSL_MAX(page.axis_width, GSL_MIN(30 * chart->layout->x.levels_n, 3000));
    const int slanted =
        CHARACTER_WIDTH * pcs_axes_write_x(chart, page.axis_width / CHARACTER_WIDTH, out);
    page.bottom += slanted * 3 / 5;
    page.left = GSL_MAX(page.left, slanted * 3 / 4);
    page.width = page.columns * (page.left + page.axis_width + page.right);
    size_legend(chart, &page);
    page.height = page.legend_height + page.rows * (page.top + page.axis_height + page.bottom);
    return page;
}

void pcs_chart_write_script(const struct pcs_chart *chart, FILE *out)
{
    fputs("\n# The columns are line, x, value, and the ends of the 95 % confidence interval.\n"
          "x_of(line) = column(1) == line ? column(2) / x_unit : NaN\n"
          "y_of(field) = strlen(strcol(field)) ? column(field) / y_unit : NaN\n"
          "above_floor(y) = y < y_floor ? y_floor : y\n"
          "set ylabel offset -0.7, 0\n"
          "set format y '%g'\n",
          out);
    put_styles(chart->layout, out);
    if (chart->bar_width > 0)
        fprintf(out, "set boxwidth %g absolute\n", 0.92 * chart->bar_width);
    const struct page page = plan_page(chart, out);
    fprintf(out,
            "set key at screen 0.5, %.4f center top vertical maxrows %d Left reverse width 1\n",
            1 - 6.0 / page.height, page.legend_rows);
    for (int first = 0, number = 1; first < chart->points_n; number++) {
        begin_page(&page, number, out);
        for (int panel = 0; panel < PANELS_PER_PAGE && first < chart->points_n; panel++) {
            const int n = pcs_chart_panel_size(chart, first);
            put_panel(chart, &chart->points[first], n, panel == 0, out);
            first += n;
        }
        fputs("    unset multiplot\n    set output\n}\n", out);
    }
}
