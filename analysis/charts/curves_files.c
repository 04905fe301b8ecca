/*
 * The data and the gnuplot commands of the curves. The tables stay small however long the runs are.
 */
#include <math.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/chart.h"
#include "analysis/charts/curves.h"
#include "analysis/charts/panels.h"
#include "sim/base/csv/csv_cell.h"

#define LOSS_POINTS_MAX 1000
#define BINS_MAX 64
/* A curve of more points has a marker on a few of them only. */
#define MARKS_MAX 20
/* The axis of the loss is logarithmic when the losses span more than this factor. */
#define LOGARITHMIC_SPAN 20
/* A diverging loss leaves the plot at this many times the greatest first loss. */
#define LOSS_HEADROOM 10

/* ---- data ------------------------------------------------------------------------------------ */

/* The script loss.gp takes the name of a series for one word. */
static void begin_row(const struct pcs_curves *curves, int group, FILE *out)
{
    const char *label = pcs_string_text(&curves->settings->labels[group]);
    struct pcs_string word = {0};

    if (!*label)
        label = pcs_report_common(curves->report, &curves->report->groups[group]).kind;
    for (; *label; label++) {
        if (*label != ',')
            pcs_string_add(&word, "%c", *label == ' ' ? '_' : *label);
    }
    pcs_csv_cell_write(word.length > 0 ? pcs_string_text(&word) : "run", out);
    pcs_string_fini_written(&word, out);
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

void pcs_curves_write_data(const struct pcs_curves *curves, enum pcs_curve_type type, FILE *out)
{
    const bool is_loss = type == PCS_CURVE_LOSS;

    fprintf(out, "series,%s,line,runs",
            is_loss ? "time_s,loss" : "low,high,gradients,share,share_from_low");
    pcs_chart_end_row(curves->report, NULL, out);
    for (int group = 0; group < curves->report->groups_n; group++)
        (is_loss ? write_loss : write_staleness)(curves, group, out);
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

/* ---- the script ------------------------------------------------------------------------------ */

static void put_panel(const struct pcs_curves *curves, enum pcs_curve_type type,
                      const struct pcs_panel_page *page, int panel, FILE *out)
{
    int group = curves->panels.first[panel];

    pcs_panels_put_title(page, panel, out);
    fputs("    plot NaN notitle", out); /* A panel may have no curve. */
    do {
        const size_t n = curves->of_group[group][type].points_n;
        const int line = group + 1;
        if (n > 0)
            fprintf(out,
                    ", \\\n         csv every ::first[%d]::last[%d] using (x_of(%d)):(y_of(%d)) "
                    "with linespoints linestyle %d %snotitle",
                    line, line, line, line, curves->series.of[group] + 1,
                    n > MARKS_MAX ? "pointnumber 8 " : "");
        group = curves->next_in_panel[group];
    } while (group > 0);
    for (int i = 0; panel % PCS_PANELS_PER_PAGE == 0 && i < curves->series.n; i++) {
        fprintf(out, ", \\\n         keyentry with linespoints linestyle %d", i + 1);
        pcs_panels_put_entry(page, i, pcs_classes_label(&curves->series, i), out);
    }
    fputc('\n', out);
}

void pcs_curves_write_script(const struct pcs_curves *curves, enum pcs_curve_type type, FILE *out)
{
    struct pcs_panel_page page = pcs_panels_plan(
        &curves->panels, curves->panels.n,
        type == PCS_CURVE_LOSS ? "Training loss" : "Distribution of the gradients' staleness");

    fprintf(out, "\neval find_rows('line', %d)\nset format y '%%g'\nset grid xtics\n",
            curves->report->groups_n);
    (type == PCS_CURVE_LOSS ? put_loss_axes : put_staleness_axes)(curves, out);
    pcs_panels_put_styles(curves->report, &curves->series, out);
    for (int i = 0; i < curves->series.n; i++)
        pcs_panels_plan_entry(&page, pcs_classes_label(&curves->series, i));
    for (int panel = 0; panel < curves->panels.n; panel++) {
        if (panel % PCS_PANELS_PER_PAGE == 0)
            pcs_panels_begin_page(&page, 1 + panel / PCS_PANELS_PER_PAGE, out);
        put_panel(curves, type, &page, panel, out);
        if ((panel + 1) % PCS_PANELS_PER_PAGE == 0 || panel + 1 == curves->panels.n)
            pcs_panels_end_page(out);
    }
}
