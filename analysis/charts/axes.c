#include "analysis/charts/axes.h"

#include <math.h>
#include <string.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/gnuplot_text.h"

/* The y axis is logarithmic when the values span more than this factor. */
#define LOGARITHMIC_SPAN 80
/* Panels share their y axis when their largest values are within this factor. */
#define SHARED_SPAN 4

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
    static const struct {
        const char *key, *label;
    } labels[] = {
        {"ranks", "number of ranks"},
        {"name", "scenario"},
        {"kind", "kind of collective"},
        {"bytes", "gradient size"},
        {"bucket_bytes", "bucket size"},
        {"buckets", "number of buckets"},
        {"drawn", "ranks drawn per round"},
        {"candidates", "ranks drawn per round"},
        {"arrivals", "arrivals that start a round"},
        {"grace", "grace period"},
        {"max_staleness", "staleness bound (rounds)"},
        {"sync_period", "synchronisation period (rounds)"},
        {"every", "steps per round"},
    };
    static const char section[] = "collective.";
    const char *label = pcs_string_text(&x->name);
    const char *key = label + (strstr(label, section) == label ? strlen(section) : 0);

    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
        label = strcmp(key, labels[i].key) == 0 ? labels[i].label : label;
    put_label('x', label, unit, out);
}

static void put_tic(const char *label, double position, FILE *out)
{
    fputs("set xtics add (", out);
    pcs_gnuplot_tic_label(label, out);
    fprintf(out, " %.15g)\n", position);
}

static int put_named_x(const struct pcs_dimension *x, int width, FILE *out)
{
    int longest = 0;

    put_x_label(x, (struct unit){1, ""}, out);
    fprintf(out, "set xrange [0.4:%d.6]\nset xtics scale 0 ()\n", x->levels_n);
    for (int i = 0; i < x->levels_n; i++) {
        put_tic(pcs_string_text(&x->levels[i].label), i + 1, out);
        longest = GSL_MAX(longest, (int)x->levels[i].label.length);
    }
    if ((longest + 1) * x->levels_n <= width)
        return 0;
    fputs("set xtics rotate by 35 right\n", out);
    return longest;
}

/** @return the least value of the axis above @p value; NAN if there is none */
static double next_value(const struct pcs_dimension *x, double value)
{
    double next = NAN;

    for (int i = 0; i < x->levels_n; i++)
        next = x->levels[i].number > value ? fmin(next, x->levels[i].number) : next;
    return next;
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

static double widest_gap(const struct pcs_dimension *x, const struct numeric_axis *axis)
{
    double widest = 0;

    for (int i = 0; i < x->levels_n; i++) {
        const double value = x->levels[i].number;
        widest = fmax(widest, place_of(axis, next_value(x, value)) - place_of(axis, value));
    }
    return widest;
}

/** The axis is logarithmic if that spreads the values more evenly. */
static struct numeric_axis choose_axis(const struct pcs_dimension *x)
{
    struct numeric_axis linear = {NAN, NAN, false};

    for (int i = 0; i < x->levels_n; i++) {
        linear.low = fmin(linear.low, x->levels[i].number);
        linear.high = fmax(linear.high, x->levels[i].number);
    }
    if (!(linear.high > linear.low))
        return (struct numeric_axis){0, linear.high > 0 ? 2 * linear.high : 1, false};
    const struct numeric_axis logarithmic = {linear.low, linear.high, true};
    return linear.low > 0 && widest_gap(x, &logarithmic) < widest_gap(x, &linear) ? logarithmic
                                                                                  : linear;
}

/** Mark the swept values, leaving out those whose labels would collide. */
static void put_value_tics(const struct pcs_dimension *x, const struct numeric_axis *axis,
                           struct unit unit, int width, FILE *out)
{
    double free_from = -INFINITY, value = next_value(x, -INFINITY);
    struct pcs_string label = {0};

    fputs("set xtics ()\nset grid xtics\n", out);
    while (!isnan(value)) {
        if (x->scale == PCS_SCALE_BYTES)
            pcs_label_bytes(value, &label);
        else
            pcs_string_set(&label, "%.9g", value / unit.size);
        const double centre = width * place_of(axis, value), half = (double)label.length / 2;
        if (!(centre - half < free_from)) {
            put_tic(pcs_string_text(&label), value / unit.size, out);
            free_from = centre + half + 1;
        }
        value = next_value(x, value);
    }
    pcs_string_fini_written(&label, out);
}

int pcs_axes_write_x(const struct pcs_chart *chart, int width, FILE *out)
{
    const struct pcs_dimension *x = &chart->layout->x;

    if (x->scale == PCS_SCALE_NAMES)
        return put_named_x(x, width, out);
    const struct numeric_axis axis = choose_axis(x);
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
    put_value_tics(x, &axis, unit, width, out);
    return 0;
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

static bool panels_are_alike(const struct pcs_chart *chart)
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
    struct extent extent =
        panels_are_alike(chart) ? extent_of(chart->points, chart->points_n) : extent_of(points, n);
    struct unit unit = {1, strcmp(points->metric->unit, "1") == 0 ? "" : points->metric->unit};
    struct pcs_string label = {0};

    pcs_string_set(&label, "%s", chart->type->label);
    if (strcmp(unit.name, "s") == 0)
        unit = time_unit(extent.high);
    if (chart->type->is_speedup) {
        pcs_string_set(&label, "%s over %s", chart->type->label, chart->layout->report->baseline);
        unit.name = "×";
        extent = (struct extent){fmin(extent.low, 1), fmax(extent.high, 1), fmax(extent.top, 1)};
    }
    fputs("    ", out);
    put_label('y', pcs_string_text(&label), unit, out);
    pcs_string_fini_written(&label, out);
    const double low = extent.low / unit.size, top = extent.top / unit.size;
    if (extent.low > 0 && extent.high > LOGARITHMIC_SPAN * extent.low)
        fprintf(out, "    set yrange [%g:%g]; set logscale y 10; y_floor = %g\n", low / 2,
                1.5 * top, low / 4);
    else
        fprintf(out, "    unset logscale y; y_floor = -1e300; set yrange [%g:%g]\n",
                fmin(0, 1.08 * low), top > 0 ? 1.08 * top : 1);
}
