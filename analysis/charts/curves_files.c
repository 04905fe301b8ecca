/*
 * The data and the gnuplot commands of the curves. The tables stay small however long the runs are.
 */
#include <math.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/axes.h"
#include "analysis/charts/curves.h"
#include "analysis/charts/panels.h"
#include "sim/base/csv/csv_cell.h"

#define LOSS_POINTS_MAX 1000
#define BINS_MAX 64
/* A curve of more points has a marker on a few of them only. */
#define MARKS_MAX 20
/* An axis of losses or step times is logarithmic when they span more than this factor. */
#define LOGARITHMIC_SPAN 20
/* A diverging loss leaves the plot at this many times the greatest first loss. */
#define LOSS_HEADROOM 10

/* ---- data ------------------------------------------------------------------------------------ */

/* The script loss.gp takes the name of a series for one word. */
static void begin_row(const struct pcs_curves *curves, int group, FILE *out)
{
    const char *label = pcs_string_text(&curves->settings->labels[group]);
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string word = {};

    if (!*label)
        label = pcs_report_common(curves->report, &curves->report->groups[group]).kind;
    for (; *label; label++) {
        if (*label != ',')
            pcs_string_add(&word, "%c", *label == ' ' ? '_' : *label);
    }
    pcs_csv_cell_write(word.length > 0 ? pcs_string_text(&word) : "run", out);
}

static void end_row(const struct pcs_curves *curves, int group, const struct pcs_curve *curve,
                    FILE *out)
{
    fprintf(out, ",%d,%d", group + 1, curve->runs_n);
    pcs_chart_end_row(curves->report, &curves->report->groups[group], out);
}

static void write_loss(const struct pcs_curves *curves, int group, FILE *out)
{
    const struct pcs_curve *curve = &curves->of_group[group][PCS_CURVE_LOSS];
    const size_t stride = (curve->points_n + LOSS_POINTS_MAX - 1) / LOSS_POINTS_MAX;

    /* The last point is always written. */
    for (size_t i = stride > 0 ? (curve->points_n - 1) % stride : 0; i < curve->points_n;
         i += stride) {
        begin_row(curves, group, out);
        pcs_rows_put_numbers((double[]){curve->points[i].x, curve->points[i].y}, 2, out);
        end_row(curves, group, curve, out);
    }
}

static double count_gradients(const struct pcs_curve *curve, size_t first, size_t end)
{
    double gradients = 0;

    for (size_t i = first; i < end; i++)
        gradients += curve->points[i].y;
    return gradients;
}

static void write_staleness(const struct pcs_curves *curves, int group, FILE *out)
{
    const struct pcs_curve *curve = &curves->of_group[group][PCS_CURVE_STALENESS];
    const size_t n = curve->points_n, width = (n + BINS_MAX - 1) / BINS_MAX;
    const double all = count_gradients(curve, 0, n);
    double left = all;

    for (size_t low = 0; low < n; low += width) {
        const size_t end = GSL_MIN(low + width, n);
        const double gradients = count_gradients(curve, low, end);
        begin_row(curves, group, out);
        fprintf(out, ",%zu,%zu", low, end - 1);
        pcs_rows_put_numbers((double[]){gradients, gradients / all, left / all}, 3, out);
        end_row(curves, group, curve, out);
        left -= gradients;
    }
}

static void write_step_times(const struct pcs_curves *curves, int group, FILE *out)
{
    const struct pcs_curve *curve = &curves->of_group[group][PCS_CURVE_STEP_TIME];

    for (size_t i = 0; i < curve->points_n; i++) {
        const struct pcs_curve_point *point = &curve->points[i];
        begin_row(curves, group, out);
        pcs_rows_put_numbers((double[]){point->x, point->y, point->y / curve->points->y}, 3, out);
        end_row(curves, group, curve, out);
    }
}

/* ---- axes, which all panels share ------------------------------------------------------------ */

static void put_loss_axes(const struct pcs_curves *curves, FILE *out)
{
    double least = INFINITY, greatest = 0, first = 0, end_s = 0;

    for (int group = 0; group < curves->report->groups_n; group++) {
        const struct pcs_curve *curve = &curves->of_group[group][PCS_CURVE_LOSS];
        for (size_t i = 0; i < curve->points_n; i++) {
            least = fmin(least, curve->points[i].y);
            greatest = fmax(greatest, curve->points[i].y);
            end_s = fmax(end_s, curve->points[i].x);
        }
        first = curve->points_n > 0 ? fmax(first, curve->points[0].y) : first;
    }
    greatest = fmin(greatest, LOSS_HEADROOM * first);
    fprintf(out,
            "x_of(line) = column('line') == line ? column('time_s') : NaN\n"
            "y_of(line) = column('loss')\n"
            "set xlabel 'simulated time (s)'\nset ylabel 'loss, mean over ranks and seeds'\n"
            "set xrange [0:%g]\nset xtics round_step(%g)\n",
            end_s > 0 ? 1.02 * end_s : 1, end_s);
    if (least > 0 && greatest > LOGARITHMIC_SPAN * least)
        fprintf(out, "set logscale y 10\nset yrange [%g:%g]\n", least / 2, 1.5 * greatest);
    else
        fprintf(out, "set yrange [0:%g]\n", greatest > 0 ? 1.08 * greatest : 1);
}

static void put_staleness_axes(const struct pcs_curves *curves, FILE *out)
{
    double least_share = 0.1;
    size_t greatest = 1;

    for (int group = 0; group < curves->report->groups_n; group++) {
        const struct pcs_curve *curve = &curves->of_group[group][PCS_CURVE_STALENESS];
        const size_t n = curve->points_n;
        if (n == 0)
            continue;
        greatest = GSL_MAX(greatest, n - 1);
        least_share =
            fmin(least_share, fmax(curve->points[n - 1].y, 1) / count_gradients(curve, 0, n));
    }
    fprintf(out,
            "x_of(line) = column('line') == line ? column('low') : NaN\n"
            "y_of(line) = 100 * column('share_from_low')\n"
            "set xlabel 'staleness (steps%s)'\nset ylabel 'share at least this stale (%%)'\n"
            "set xrange [%g:%g]\nset xtics whole_tics(%zu)\n"
            "set logscale y 10\nset yrange [%g:100]\n",
            curves->settings->has_servers ? ", or updates of servers" : "",
            -0.04 * (double)greatest, 1.04 * (double)greatest, greatest, 50 * least_share);
}

static void put_step_time_axes(const struct pcs_curves *curves, FILE *out)
{
    double shortest_s = INFINITY, longest_s = 0, least_share = 0.1;

    for (int group = 0; group < curves->report->groups_n; group++) {
        const struct pcs_curve *curve = &curves->of_group[group][PCS_CURVE_STEP_TIME];
        if (curve->points_n == 0)
            continue;
        const struct pcs_curve_point *last = &curve->points[curve->points_n - 1],
                                     *low = curve->points;
        while (low < last &&
               low[1].y > 0.9 * curve->points->y) /* The shortest tenth sets no scale. */
            low++;
        shortest_s = fmin(shortest_s, low->x);
        longest_s = fmax(longest_s, last->x);
        least_share = fmin(least_share, last->y / curve->points->y);
    }
    const struct pcs_axis_unit unit = pcs_axes_time_unit(longest_s);
    const double end = longest_s > 0 ? longest_s / unit.size : 1;
    fprintf(out,
            "x_of(line) = column('line') == line ? column('time_s') / %g : NaN\n"
            "y_of(line) = 100 * column('share_from_time')\n"
            "set xlabel 'step time of a rank (%s)'\nset ylabel 'share at least this long (%%)'\n"
            "set logscale y 10\nset yrange [%g:125]\n",
            unit.size, unit.name, 50 * least_share);
    if (shortest_s > 0 && longest_s > LOGARITHMIC_SPAN * shortest_s)
        fprintf(out, "set xrange [%g:%g]\nset logscale x 10\nset format x '%%g'\n",
                shortest_s / unit.size / 2, 1.3 * end);
    else
        fprintf(out, "set xrange [0:%g]\nset xtics round_step(%g)\n", 1.05 * end, end);
}

/* ---- the files ------------------------------------------------------------------------------- */

static const struct {
    const char *title, *columns;
    void (*write_rows)(const struct pcs_curves *curves, int group, FILE *out);
    void (*put_axes)(const struct pcs_curves *curves, FILE *out);
} types[PCS_CURVE_TYPES] = {
    {"Training loss", "time_s,loss", write_loss, put_loss_axes},
    {"Distribution of the gradients' staleness", "low,high,gradients,share,share_from_low",
     write_staleness, put_staleness_axes},
    {"Distribution of the ranks' step times", "time_s,steps_from_time,share_from_time",
     write_step_times, put_step_time_axes},
};

void pcs_curves_write_data(const struct pcs_curves *curves, enum pcs_curve_type type, FILE *out)
{
    fprintf(out, "series,%s,line,runs", types[type].columns);
    pcs_chart_end_row(curves->report, NULL, out);
    for (int group = 0; group < curves->report->groups_n; group++)
        types[type].write_rows(curves, group, out);
}

/** Draw the rows of a group from its "first" or its "last" one on. */
static void put_layer(const struct pcs_curves *curves, int group, const char *from, size_t stride,
                      const char *style, FILE *out)
{
    const int line = group + 1;

    fprintf(out,
            ", \\\n         csv every %zu::%s[%d]::last[%d] using (x_of(%d)):(y_of(%d)) "
            "notitle with %s linestyle %d",
            stride, from, line, line, line, line, style, curves->series.of[group] + 1);
}

/* A straight line between two step times would suggest steps that do not exist. */
static void put_curve(const struct pcs_curves *curves, enum pcs_curve_type type, int group,
                      FILE *out)
{
    const size_t n = curves->of_group[group][type].points_n;

    if (type == PCS_CURVE_STEP_TIME) {
        put_layer(curves, group, "first", 1, "fsteps", out);
        put_layer(curves, group, "first", 1 + n / 5, "points", out);
        put_layer(curves, group, "last", 1, "points", out);
        put_layer(curves, group, "last", 1, "impulses", out);
    } else {
        put_layer(curves, group, "first", 1, "linespoints", out);
        fputs(n > MARKS_MAX ? " pointnumber 8" : "", out);
    }
}

static bool has_curve(const struct pcs_curves *curves, enum pcs_curve_type type, int series)
{
    for (int group = curves->series.first[series]; group < curves->report->groups_n; group++) {
        if (curves->series.of[group] == series && curves->of_group[group][type].points_n > 0)
            return true;
    }
    return false;
}

static void put_panel(const struct pcs_curves *curves, enum pcs_curve_type type,
                      const struct pcs_panel_page *page, int panel, FILE *out)
{
    int group = curves->panels.first[panel];

    fputs("    plot NaN notitle", out); /* A panel may have no curve. */
    do {
        if (curves->of_group[group][type].points_n > 0)
            put_curve(curves, type, group, out);
        group = curves->next_in_panel[group];
    } while (group > 0);
    for (int i = 0, entry = 0; panel % PCS_PANELS_PER_PAGE == 0 && i < curves->series.n; i++) {
        if (!has_curve(curves, type, i))
            continue;
        fprintf(out, ", \\\n         keyentry with linespoints linestyle %d", i + 1);
        pcs_panels_put_entry(page, entry++, pcs_classes_label(&curves->series, i), out);
    }
    fputc('\n', out);
}

void pcs_curves_write_script(const struct pcs_curves *curves, enum pcs_curve_type type,
                             enum pcs_medium medium, FILE *out)
{
    struct pcs_panel_page page =
        pcs_panels_plan(&curves->panels, curves->panels.n, types[type].title, medium);

    fprintf(out, "\neval find_rows('line', %d)\nset format y '%%g'\nset grid xtics\n",
            curves->report->groups_n);
    types[type].put_axes(curves, out);
    pcs_panels_put_styles(curves->report, &curves->series, NULL, out);
    for (int i = 0; i < curves->series.n; i++) {
        if (has_curve(curves, type, i))
            pcs_panels_plan_entry(&page, pcs_classes_label(&curves->series, i));
    }
    for (int panel = 0; panel < curves->panels.n; panel++) {
        pcs_panels_begin_panel(&page, panel, out);
        put_panel(curves, type, &page, panel, out);
        pcs_panels_end_panel(&page, panel, out);
    }
}
