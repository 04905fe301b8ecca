/*
 * The gnuplot commands of a chart: pages of panels under one legend.
 */
#include <math.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/axes.h"
#include "analysis/charts/gnuplot_text.h"
#include "analysis/charts/panels.h"

/* ---- series ------------------------------------------------------------------------------- */

static bool has_series(const struct pcs_chart *chart, int series)
{
    for (int i = 0; i < chart->points_n; i++) {
        if (chart->points[i].series == series)
            return true;
    }
    return false;
}

/** The legend lists the series of all panels. */
static void put_legend(const struct pcs_chart *chart, FILE *out)
{
    for (int i = 0; i < chart->layout->series.n; i++) {
        if (!has_series(chart, i))
            continue;
        const int group = chart->layout->series.first[i];
        const bool is_level = isnan(pcs_dimension_level(&chart->layout->x, group)->number);
        fprintf(out, ", \\\n         keyentry with %s linestyle %d title ",
                chart->bar_width > 0 ? "boxes"
                : is_level           ? "lines"
                                     : "linespoints",
                i + 1);
        pcs_gnuplot_string(pcs_classes_label(&chart->layout->series, i), out);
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
    pcs_panels_put_title(&chart->layout->panels, points->panel, out);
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

/** Choose the sizes, and write the x axis, whose labels depend on them and affect the margins. */
static struct pcs_panel_page plan_page(const struct pcs_chart *chart, FILE *out)
{
    const struct pcs_chart_layout *layout = chart->layout;
    struct pcs_panel_page page = pcs_panels_plan(&layout->panels);
    int entries = 0;

    if (chart->bar_width > 0)
        page.axis_width = GSL_MAX(page.axis_width, GSL_MIN(30 * layout->x.levels_n, 3000));
    const int slanted =
        PCS_CHARACTER_WIDTH * pcs_axes_write_x(chart, page.axis_width / PCS_CHARACTER_WIDTH, out);
    page.bottom += slanted * 3 / 5;
    page.left = GSL_MAX(page.left, slanted * 3 / 4);
    for (int i = 0; i < layout->series.n; i++)
        entries += has_series(chart, i);
    pcs_panels_put_legend_place(&page, &layout->series, entries, out);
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
    pcs_panels_put_styles(chart->layout->report, &chart->layout->series, out);
    if (chart->bar_width > 0)
        fprintf(out, "set boxwidth %g absolute\n", 0.92 * chart->bar_width);
    const struct pcs_panel_page page = plan_page(chart, out);
    for (int first = 0, number = 1; first < chart->points_n; number++) {
        pcs_panels_begin_page(&page, number, out);
        for (int panel = 0; panel < PCS_PANELS_PER_PAGE && first < chart->points_n; panel++) {
            const int n = pcs_chart_panel_size(chart, first);
            put_panel(chart, &chart->points[first], n, panel == 0, out);
            first += n;
        }
        pcs_panels_end_page(out);
    }
}
