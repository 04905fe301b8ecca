#include "analysis/charts/axes.h"

#include <limits.h>
#include <math.h>
#include <stdcountof.h>
#include <string.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/axis_names.h"
#include "analysis/charts/gnuplot_text.h"
#include "analysis/report/confounded_keys.h"

/* The y axis is logarithmic when the values span more than this factor. */
#define LOGARITHMIC_SPAN 80
/* So is that of curves whose panels differ by more than this factor in their largest values. */
#define PANEL_SPAN 10
/* An axis of speedups spans at least this much, so that small differences look small. */
#define SPEEDUP_SPAN_MIN 0.1
/* Neighbours on the x axis pile up if they are closer than this share of it. */
#define GAP_MIN 0.05
/* Names on the x axis are slanted up to this length. Longer ones are broken into lines. */
#define SLANTED_LENGTH 16
#define WORD_LENGTH_MAX 20
#define LEVEL_LINES_MAX 3
#define LEVEL_WIDTH_MAX 1200
#define UPRIGHT_LENGTH_MIN 24
#define UPRIGHT_LENGTH_MAX 48
#define BAR_WIDTH_MIN 7
#define AXIS_WIDTH_MAX 6000

static struct pcs_axis_unit first_fitting(const struct pcs_axis_unit *units, size_t n,
                                          double largest)
{
    size_t i = 0;

    while (i + 1 < n && largest < 2 * units[i].size)
        i++;
    return units[i];
}

struct pcs_axis_unit pcs_axes_time_unit(double largest_s)
{
    static const struct pcs_axis_unit units[] = {
        {1, "s"}, {1e-3, "ms"}, {1e-6, "µs"}, {1e-9, "ns"}};

    return first_fitting(units, countof(units), largest_s);
}

static struct pcs_axis_unit size_unit(double largest)
{
    static const struct pcs_axis_unit units[] = {
        {0x1p30, "GiB"}, {0x1p20, "MiB"}, {0x1p10, "KiB"}, {1, "B"}};

    return first_fitting(units, countof(units), largest);
}

static void put_label(char axis, const char *text, struct pcs_axis_unit unit, FILE *out)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string label = {};

    pcs_string_add(&label, "%s%s%s%s", text, *unit.name ? " (" : "", unit.name,
                   *unit.name ? ")" : "");
    fprintf(out, "%c_unit = %g; set %clabel ", axis, unit.size, axis);
    pcs_gnuplot_string(pcs_string_text(&label), out);
    fputc('\n', out);
}

/* ---- x ------------------------------------------------------------------------------------ */

static void put_x_label(const struct pcs_dimension *x, struct pcs_axis_unit unit, FILE *out)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string name = {};

    pcs_axis_name(x->is_confounded ? pcs_key_machine_section(x->key) : pcs_string_text(&x->name),
                  &name);
    put_label('x', pcs_string_text(&name), unit, out);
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

/** @return the length of the longest word of the names */
static int longest_word(const struct pcs_dimension *x)
{
    size_t longest = 0;

    for (int i = 0; i < x->levels_n; i++) {
        for (const char *at = pcs_string_text(&x->levels[i].label); *at; at++)
            longest = GSL_MAX(longest, strcspn(at, " "));
    }
    return (int)longest;
}

/** Long names of short words stay level unless the page would become too wide.
 *  @return whether the axis has been made wide enough for them */
static bool make_room_for_words(const struct pcs_dimension *x, struct pcs_panel_page *page)
{
    struct pcs_panel_page wider = *page;
    int length = longest_word(x);

    while (length <= SLANTED_LENGTH && measure_names(x, length).lines > LEVEL_LINES_MAX)
        length++;
    widen(&wider, x, PCS_CHARACTER_WIDTH * (length + 1));
    while (wider.columns > 1 && pcs_panels_width(&wider) > LEVEL_WIDTH_MAX)
        pcs_panels_arrange(&wider, wider.n, wider.columns - 1, wider.axis_width);
    if (length > WORD_LENGTH_MAX || measure_names(x, length).lines > LEVEL_LINES_MAX ||
        pcs_panels_width(&wider) > LEVEL_WIDTH_MAX)
        return false;
    *page = wider;
    return true;
}

/** Turn the names as far as they need. @return the length of their lines */
static int turn_names(const struct pcs_dimension *x, struct pcs_panel_page *page, FILE *out)
{
    const int longest = measure_names(x, INT_MAX).length;
    const bool has_room =
        longest > SLANTED_LENGTH && !page->is_figure && make_room_for_words(x, page);
    const int room = page->axis_width / PCS_CHARACTER_WIDTH / x->levels_n - 1;

    if (has_room || longest <= room || room >= SLANTED_LENGTH) {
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
    put_x_label(x, (struct pcs_axis_unit){1, ""}, out);
    fprintf(out, "set xrange [0.4:%d.6]\nset xtics scale 0 ()\n", x->levels_n);
    const int length = turn_names(x, page, out);
    for (int i = 0; i < x->levels_n; i++)
        put_tic(pcs_string_text(&x->levels[i].label), length, i + 1, out);
}

struct numeric_axis {
    double low, high;
    bool is_logarithmic; /**< then a value of 0 stands at `low`, beyond a break */
};

/** @return the place of a value, from 0 to 1 */
static double place_of(const struct numeric_axis *axis, double value)
{
    return axis->is_logarithmic ? log(fmax(value / axis->low, 1)) / log(axis->high / axis->low)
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

/** The axis is logarithmic if that spreads the values more evenly. With a value of 0, the others
 *  must also pile up beside it. The 0 then gets their mean distance, or at least an eighth. */
static struct numeric_axis choose_axis(const struct pcs_chart *chart)
{
    const double *values = chart->x_values;
    const int n = chart->x_values_n;
    struct numeric_axis linear = {NAN, NAN, false};

    if (n > 0)
        linear = (struct numeric_axis){values[0], values[n - 1], false};
    if (!(linear.high > linear.low))
        return (struct numeric_axis){0, linear.high > 0 ? 2 * linear.high : 1, false};
    struct numeric_axis logarithmic = {linear.low, linear.high, true};
    if (linear.low == 0 && place_of(&linear, values[1]) < GAP_MIN)
        logarithmic.low = values[1] * pow(values[1] / linear.high, 1.0 / GSL_MIN(n - 2, 7));
    return logarithmic.low > 0 && widest_gap(chart, &logarithmic) < widest_gap(chart, &linear)
               ? logarithmic
               : linear;
}

/** @param number  that of one of the levels */
static const char *label_at(const struct pcs_dimension *x, double number)
{
    const struct pcs_key_level *level = x->levels;

    while (level->number != number)
        level++;
    return pcs_string_text(&level->label);
}

/** Mark the swept values, leaving out those whose labels would collide. */
static void put_value_tics(const struct pcs_chart *chart, const struct numeric_axis *axis,
                           struct pcs_axis_unit unit, struct pcs_panel_page *page, FILE *out)
{
    const int width = page->axis_width / PCS_CHARACTER_WIDTH;
    const struct pcs_dimension *x = &chart->layout->x;
    const bool is_name = strcmp(x->key, "name") == 0 || strcmp(x->key, "workload.id") == 0;
    double free_from = -INFINITY, end = 0;
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string label = {};

    fputs("set xtics ()\nset grid xtics\n", out);
    for (int i = 0; i < chart->x_values_n; i++) {
        const double value = chart->x_values[i];
        if (x->scale == PCS_SCALE_BYTES || x->scale == PCS_SCALE_RATE || is_name)
            pcs_string_set(&label, "%s", label_at(x, value));
        else
            pcs_string_set(&label, "%.9g", value / unit.size);
        const double centre = width * place_of(axis, value), half = (double)label.length / 2;
        if (!(centre - half < free_from)) {
            put_tic(pcs_string_text(&label), INT_MAX, fmax(value, axis->low) / unit.size, out);
            end = centre + half;
            free_from = end + 1.5;
        }
    }
    const int overhang = GSL_MAX(0, (int)((end - width) * PCS_CHARACTER_WIDTH) - page->right - 4);
    page->right += overhang;
    page->axis_width -= overhang;
}

void pcs_axes_write_x(const struct pcs_chart *chart, struct pcs_panel_page *page, FILE *out)
{
    const struct pcs_dimension *x = &chart->layout->x;

    if (x->scale == PCS_SCALE_NAMES) {
        put_named_x(chart, page, out);
        return;
    }
    const struct numeric_axis axis = choose_axis(chart);
    const struct pcs_axis_unit unit =
        x->scale == PCS_SCALE_SECONDS
            ? pcs_axes_time_unit(axis.high)
            : (struct pcs_axis_unit){1, x->scale == PCS_SCALE_PERCENT ? "%" : ""};
    const double low = axis.low / unit.size, high = axis.high / unit.size, margin = 0.04;
    put_x_label(x, unit, out);
    if (axis.is_logarithmic)
        fprintf(out, "set logscale x 2\nset xrange [%.9g:%.9g]\n", low * pow(low / high, margin),
                high * pow(high / low, margin));
    else
        fprintf(out, "set xrange [%.9g:%.9g]\n", low - margin * (high - low),
                high + margin * (high - low));
    if (axis.is_logarithmic && chart->x_values[0] == 0)
        fprintf(out, "x_zero = %.15g; set label '//' at first %.9g, graph 0 center front\n", low,
                sqrt(low * chart->x_values[1] / unit.size));
    put_value_tics(chart, &axis, unit, page, out);
}

/* ---- y ------------------------------------------------------------------------------------ */

struct extent {
    double low, high;   /**< of the values */
    double bottom, top; /**< of the intervals */
};

static struct extent extent_of(const struct pcs_chart_point *points, int n)
{
    struct extent extent = {NAN, NAN, NAN, NAN};

    for (int i = 0; i < n; i++) {
        extent.low = fmin(extent.low, points[i].metric->value);
        extent.high = fmax(extent.high, points[i].metric->value);
        extent.bottom = fmin(extent.bottom, points[i].metric->interval.low);
        extent.top = fmax(extent.top, points[i].metric->interval.high);
    }
    /* A very wide interval leaves the plot instead of flattening it. */
    extent.top = fmin(fmax(extent.top, extent.high), 2 * fabs(extent.high));
    extent.bottom = fmax(fmin(extent.bottom, extent.low), extent.low / 2);
    return extent;
}

static bool needs_logarithm(const struct pcs_chart *chart, const struct extent *all)
{
    bool is_wide = all->high > LOGARITHMIC_SPAN * all->low;

    for (int first = 0, n; chart->bar_width == 0 && first < chart->points_n; first += n) {
        n = pcs_chart_panel_size(chart, first);
        is_wide |= PANEL_SPAN * extent_of(&chart->points[first], n).high < all->high;
    }
    return is_wide && all->low > 0;
}

static struct pcs_axis_unit y_unit(const struct pcs_chart *chart, double largest)
{
    const char *name = chart->points->metric->unit;

    if (strcmp(name, "s") == 0)
        return pcs_axes_time_unit(largest);
    if (strcmp(name, "bytes") == 0)
        return size_unit(largest);
    if (strcmp(name, "steps") == 0 && chart->layout->settings.has_servers)
        name = "steps or updates";
    else if (strcmp(name, "1") == 0)
        name = chart->type->is_speedup ? "×" : "";
    else if (strcmp(name, chart->type->label) == 0)
        name = "";
    return (struct pcs_axis_unit){1, name};
}

static void put_linear_y(double low, double high, FILE *out)
{
    fprintf(out, "y_floor = -1e300; set yrange [%g:%g]\n", low, high);
}

void pcs_axes_write_y(const struct pcs_chart *chart, FILE *out)
{
    struct extent extent = extent_of(chart->points, chart->points_n);
    const bool is_share = strcmp(chart->type->metric, "on_time_share") == 0;
    const struct pcs_axis_unit unit =
        is_share ? (struct pcs_axis_unit){0.01, "%"} : y_unit(chart, extent.high);

    if (chart->type->is_speedup)
        extent = (struct extent){fmin(extent.low, 1), fmax(extent.high, 1), fmin(extent.bottom, 1),
                                 fmax(extent.top, 1)};
    put_label('y', chart->type->label, unit, out);
    const double low = extent.low / unit.size, top = extent.top / unit.size;
    if (is_share) {
        put_linear_y(0, 100, out);
    } else if (needs_logarithm(chart, &extent)) {
        fprintf(out, "set yrange [%g:%g]; set logscale y 10; y_floor = %g\n", low / 2, 1.5 * top,
                low / 4);
    } else if (chart->type->is_speedup && chart->bar_width == 0) {
        const double span = top - extent.bottom,
                     margin = fmax(0.08 * span, (SPEEDUP_SPAN_MIN - span) / 2);
        put_linear_y(fmax(0, extent.bottom - margin), top + margin, out);
    } else {
        put_linear_y(fmin(0, 1.08 * low), top > 0 ? 1.08 * top : 1, out);
    }
}
