#include "analysis/charts/axes.h"

#include <limits.h>
#include <math.h>
#include <string.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/axis_names.h"
#include "analysis/charts/gnuplot_text.h"

/* The y axis is logarithmic when the values span more than this factor. */
#define LOGARITHMIC_SPAN 80
/* Panels share their y axis when their largest values are within this factor. */
#define SHARED_SPAN 4
/* Names on the x axis are slanted up to this length. Longer ones stand upright, in lines. */
#define SLANTED_LENGTH 16
#define UPRIGHT_LENGTH_MIN 24
#define UPRIGHT_LENGTH_MAX 48
#define BAR_WIDTH_MIN 7
#define AXIS_WIDTH_MAX 6000

struct unit {
    double size;
    const char *name; /**< "" for a plain number */
};

static struct unit time_unit(double largest_s)
{
    static const struct unit units[] = {{1, "s"}, {1e-3, "ms"}, {1e-6, "µs"}, {1e-9, "ns"}};
    size_t i = 0;

    while (i + 1 < sizeof units / sizeof *units && largest_s < 2 * units[i].size)
        i++;
    return units[i];
}

static void put_label(char axis, const char *text, struct unit unit, FILE *out)
{
    struct pcs_string label = {0};

    pcs_string_add(&label, "%s%s%s%s", text, *unit.name ? " (" : "", unit.name,
                   *unit.name ? ")" : "");
    fprintf(out, "%c_unit = %g; set %clabel ", axis, unit.size, axis);
    pcs_gnuplot_string(pcs_string_text(&label), out);
    pcs_string_fini_written(&label, out);
    fputc('\n', out);
}

/* ---- x ------------------------------------------------------------------------------------ */

static void put_x_label(const struct pcs_dimension *x, struct unit unit, FILE *out)
{
    struct pcs_string name = {0};

    pcs_axis_name(pcs_string_text(&x->name), &name);
    put_label('x', pcs_string_text(&name), unit, out);
    pcs_string_fini_written(&name, out);
}

static void put_tic(const char *label, int length, double position, FILE *out)
{
    fputs("set xtics add (", out);
    pcs_gnuplot_tic_label(label, length, out);
    fprintf(out, " %.15g)\n", position);
}

static struct pcs_text_size measure_names(const struct pcs_dimension *x, int length)
{
    struct pcs_text_size most = {0, 0};

    for (int i = 0; i < x->levels_n; i++) {
        const struct pcs_text_size size =
            pcs_gnuplot_measure(pcs_string_text(&x->levels[i].label), length);
        most = (struct pcs_text_size){GSL_MAX(most.length, size.length),
                                      GSL_MAX(most.lines, size.lines)};
    }
    return most;
}

static void widen(struct pcs_panel_page *page, const struct pcs_dimension *x, double per_name)
{
    page->axis_width = (int)fmax(page->axis_width, fmin(per_name * x->levels_n, AXIS_WIDTH_MAX));
}

/** Turn the names as far as they need. @return the length of their lines */
static int turn_names(const struct pcs_dimension *x, struct pcs_panel_page *page, FILE *out)
{
    const int room = page->axis_width / PCS_CHARACTER_WIDTH / x->levels_n - 1;
    const int longest = measure_names(x, INT_MAX).length;

    if (longest <= room || room >= SLANTED_LENGTH) {
        const int further = measure_names(x, room).lines - 1;
        page->bottom += PCS_LINE_HEIGHT * further;
        if (further > 0) /* gnuplot places the label as if every name had one line. */
            fprintf(out, "set xlabel offset 0, %g\n", 0.3 - further);
        return room;
    }
    if (longest <= SLANTED_LENGTH) {
        widen(page, x, 1.5 * PCS_LINE_HEIGHT);
        page->bottom += PCS_CHARACTER_WIDTH * longest * 9 / 10;
        fputs("set xtics rotate by 45 right\n", out);
        return INT_MAX;
    }
    const int lines = page->axis_width / x->levels_n / PCS_LINE_HEIGHT;
    int length = UPRIGHT_LENGTH_MIN;
    while (length < UPRIGHT_LENGTH_MAX && measure_names(x, length).lines > lines)
        length += 4;
    const struct pcs_text_size size = measure_names(x, length);
    widen(page, x, PCS_LINE_HEIGHT * size.lines);
    page->bottom += (PCS_CHARACTER_WIDTH + 1) * size.length + PCS_LINE_HEIGHT;
    fprintf(out, "set xtics rotate by 90 right offset %g, 0\n", 0.6 * (1 - size.lines));
    return length;
}

static void put_named_x(const struct pcs_chart *chart, struct pcs_panel_page *page, FILE *out)
{
    const struct pcs_dimension *x = &chart->layout->x;

    widen(page, x, BAR_WIDTH_MIN / chart->bar_width);
    put_x_label(x, (struct unit){1, ""}, out);
    fprintf(out, "set xrange [0.4:%d.6]\nset xtics scale 0 ()\n", x->levels_n);
    const int length = turn_names(x, page, out);
    for (int i = 0; i < x->levels_n; i++)
        put_tic(pcs_string_text(&x->levels[i].label), length, i + 1, out);
}

struct numeric_axis {
    double low, high;
    bool is_logarithmic;
};

/** @return the place of a value, from 0 to 1 */
static double place_of(const struct numeric_axis *axis, double value)
{
    return axis->is_logarithmic ? log(value / axis->low) / log(axis->high / axis->low)
                                : (value - axis->low) / (axis->high - axis->low);
}

static double widest_gap(const struct pcs_chart *chart, const struct numeric_axis *axis)
{
    const double *values = chart->x_values;
    double widest = 0;

    for (int i = 1; i < chart->x_values_n; i++)
        widest = fmax(widest, place_of(axis, values[i]) - place_of(axis, values[i - 1]));
    return widest;
}

/** The axis is logarithmic if that spreads the values more evenly. */
static struct numeric_axis choose_axis(const struct pcs_chart *chart)
{
    struct numeric_axis linear = {NAN, NAN, false};

    if (chart->x_values_n > 0)
        linear = (struct numeric_axis){chart->x_values[0], chart->x_values[chart->x_values_n - 1],
                                       false};
    if (!(linear.high > linear.low))
        return (struct numeric_axis){0, linear.high > 0 ? 2 * linear.high : 1, false};
    const struct numeric_axis logarithmic = {linear.low, linear.high, true};
    return linear.low > 0 && widest_gap(chart, &logarithmic) < widest_gap(chart, &linear)
               ? logarithmic
               : linear;
}

/** Mark the swept values, leaving out those whose labels would collide. */
static void put_value_tics(const struct pcs_chart *chart, const struct numeric_axis *axis,
                           struct unit unit, int width, FILE *out)
{
    double free_from = -INFINITY;
    struct pcs_string label = {0};

    fputs("set xtics ()\nset grid xtics\n", out);
    for (int i = 0; i < chart->x_values_n; i++) {
        const double value = chart->x_values[i];
        if (chart->layout->x.scale == PCS_SCALE_BYTES)
            pcs_label_bytes(value, &label);
        else
            pcs_string_set(&label, "%.9g", value / unit.size);
        const double centre = width * place_of(axis, value), half = (double)label.length / 2;
        if (!(centre - half < free_from)) {
            put_tic(pcs_string_text(&label), INT_MAX, value / unit.size, out);
            free_from = centre + half + 1.5;
        }
    }
    pcs_string_fini_written(&label, out);
}

void pcs_axes_write_x(const struct pcs_chart *chart, struct pcs_panel_page *page, FILE *out)
{
    const struct pcs_dimension *x = &chart->layout->x;

    if (x->scale == PCS_SCALE_NAMES) {
        put_named_x(chart, page, out);
        return;
    }
    const struct numeric_axis axis = choose_axis(chart);
    const struct unit unit = x->scale == PCS_SCALE_SECONDS ? time_unit(axis.high)
                             : x->scale == PCS_SCALE_RATE
                                 ? (struct unit){1e9, "GB/s"}
                                 : (struct unit){1, x->scale == PCS_SCALE_PERCENT ? "%" : ""};
    const double low = axis.low / unit.size, high = axis.high / unit.size, margin = 0.04;
    put_x_label(x, unit, out);
    if (axis.is_logarithmic)
        fprintf(out, "set logscale x 2\nset xrange [%.9g:%.9g]\n", low * pow(low / high, margin),
                high * pow(high / low, margin));
    else
        fprintf(out, "set xrange [%.9g:%.9g]\n", low - margin * (high - low),
                high + margin * (high - low));
    put_value_tics(chart, &axis, unit, page->axis_width / PCS_CHARACTER_WIDTH, out);
}

/* ---- y ------------------------------------------------------------------------------------ */

struct extent {
    double low, high; /**< of the values */
    double top;       /**< of the intervals */
};

static struct extent extent_of(const struct pcs_chart_point *points, int n)
{
    struct extent extent = {NAN, NAN, NAN};

    for (int i = 0; i < n; i++) {
        extent.low = fmin(extent.low, points[i].metric->value);
        extent.high = fmax(extent.high, points[i].metric->value);
        extent.top = fmax(extent.top, points[i].metric->interval.high);
    }
    /* A very wide interval leaves the plot instead of flattening it. */
    extent.top = fmin(fmax(extent.top, extent.high), 2 * fabs(extent.high));
    return extent;
}

bool pcs_axes_share_y(const struct pcs_chart *chart)
{
    const double high = extent_of(chart->points, chart->points_n).high;

    for (int first = 0, n; first < chart->points_n; first += n) {
        n = pcs_chart_panel_size(chart, first);
        if (SHARED_SPAN * extent_of(&chart->points[first], n).high < high)
            return false;
    }
    return true;
}

void pcs_axes_write_y(const struct pcs_chart *chart, const struct pcs_chart_point *points, int n,
                      FILE *out)
{
    struct extent extent = extent_of(points, n);
    struct unit unit = {1, strcmp(points->metric->unit, "1") == 0 ? "" : points->metric->unit};

    if (strcmp(chart->type->metric, "on_time_share") == 0) {
        fputs("    ", out);
        put_label('y', chart->type->label, (struct unit){0.01, "%"}, out);
        fputs("    y_floor = -1e300; set yrange [0:100]\n", out);
        return;
    }
    if (strcmp(unit.name, "s") == 0)
        unit = time_unit(extent.high);
    if (strcmp(unit.name, "rounds") == 0)
        unit.name = chart->layout->settings.has_servers ? "steps, or updates of servers" : "steps";
    if (chart->type->is_speedup) {
        unit.name = "×";
        extent = (struct extent){fmin(extent.low, 1), fmax(extent.high, 1), fmax(extent.top, 1)};
    }
    fputs("    ", out);
    put_label('y', chart->type->label, unit, out);
    const double low = extent.low / unit.size, top = extent.top / unit.size;
    if (extent.low > 0 && extent.high > LOGARITHMIC_SPAN * extent.low)
        fprintf(out, "    set yrange [%g:%g]; set logscale y 10; y_floor = %g\n", low / 2,
                1.5 * top, low / 4);
    else
        fprintf(out, "    unset logscale y; y_floor = -1e300; set yrange [%g:%g]\n",
                fmin(0, 1.08 * low), top > 0 ? 1.08 * top : 1);
}
