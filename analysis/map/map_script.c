/*
 * The gnuplot commands of the map: a grid for each panel, one colour scale, and notes on the marks.
 */
#include <math.h>
#include <stdcountof.h>
#include <string.h>

#include <gsl/gsl_minmax.h>

#include "analysis/charts/axis_names.h"
#include "analysis/charts/gnuplot_text.h"
#include "analysis/charts/panels.h"
#include "analysis/map/map.h"

#define CELL_WIDTH 50
#define CELL_HEIGHT 26
#define GRID_WIDTH_MIN 200
#define GRID_HEIGHT_MIN 140
/* A grid without numbers has about so many labels on an axis. */
#define LABELS_MAX 6
#define ROW_LABEL_LENGTH_MAX 24
#define SCALE_WIDTH 300
#define SCALE_HEIGHT 46
/* The colours span at least this factor, so that small differences look small. */
#define SCALE_FACTOR_MIN 1.5

struct sheet {
    const struct pcs_map *map;
    enum pcs_medium medium;
    struct pcs_map_survey survey;
    struct pcs_panel_page page;
    struct pcs_string title, x_name, y_name, notes;
};

/* ---- texts ----------------------------------------------------------------------------------- */

static void note_zipped_keys(const struct pcs_map *map, struct pcs_string *notes)
{
    const struct pcs_settings *settings = map->settings;
    int n = 0;

    for (const struct pcs_dimension *key = settings->keys; key < settings->keys + settings->keys_n;
         key++) {
        if (key != map->x.key && key != map->y.key && strcmp(key->key, "name") != 0 &&
            pcs_classes_differ_in(&map->classes, key))
            pcs_string_add(notes, "%s%s", n++ > 0 ? ", " : "The axes also change ",
                           pcs_string_text(&key->name));
    }
    pcs_string_add(notes, "%s", n > 0 ? ". " : "");
}

static void word(struct sheet *sheet)
{
    const struct pcs_map *map = sheet->map;
    const struct pcs_map_survey *survey = &sheet->survey;
    const struct {
        bool applies;
        const char *text;
    } notes[] = {{survey->has_losses, "Losses are framed."},
                 {survey->has[PCS_MAP_UNCERTAIN], "In white cells, the 95 % interval includes 1."},
                 {survey->has[PCS_MAP_VOIDED], "A caveat voids the dark grey cells."},
                 {survey->has[PCS_MAP_MISSING], "Hatched cells have no result."},
                 {survey->has_other_buckets, "With *, the baseline has other buckets."},
                 {survey->lacks_intervals, "Single runs have no interval."}};

    pcs_string_add(&sheet->title, "Speedup of %s over %s", map->basis.name, map->report->baseline);
    pcs_axis_name(pcs_string_text(&map->x.key->name), &sheet->x_name);
    pcs_axis_name(pcs_string_text(&map->y.key->name), &sheet->y_name);
    for (size_t i = 0; i < countof(notes); i++) {
        if (notes[i].applies)
            pcs_string_add(&sheet->notes, "%s ", notes[i].text);
    }
    note_zipped_keys(map, &sheet->notes);
    if (map->shown_n < map->panels_n)
        pcs_string_add(&sheet->notes, "%d of %d panels are shown; " PCS_MAP_NAME ".csv has all.",
                       map->shown_n, map->panels_n);
}

/* ---- sizes and axes -------------------------------------------------------------------------- */

static int label_stride(const struct pcs_map *map, const struct pcs_map_axis *axis)
{
    return pcs_map_has_numbers(map) ? 1 : (axis->n + LABELS_MAX - 1) / LABELS_MAX;
}

/** @param length  of the lines of the labels. @return the size of the largest label */
static struct pcs_text_size put_tics(const struct pcs_map *map, const struct pcs_map_axis *axis,
                                     int length, FILE *out)
{
    const char letter = axis == &map->x ? 'x' : 'y';
    struct pcs_text_size most = {0, 0};

    fprintf(out, "set %crange [0.5:%d.5]\nset %ctics scale 0 (", letter, axis->n, letter);
    for (int i = 0; i < axis->n; i += label_stride(map, axis)) {
        const struct pcs_text_size size = pcs_gnuplot_measure(pcs_map_place_label(axis, i), length);
        most = (struct pcs_text_size){GSL_MAX(most.length, size.length),
                                      GSL_MAX(most.lines, size.lines)};
        fputs(i > 0 ? ", " : "", out);
        pcs_gnuplot_tic_label(pcs_map_place_label(axis, i), length, out);
        fprintf(out, " %d", i + 1);
    }
    fputs(")\n", out);
    return most;
}

/* gnuplot would place an axis label differently in each format. @return its height */
static int put_name(const struct pcs_string *name, int room, FILE *out)
{
    const int length = room / PCS_CHARACTER_WIDTH;

    fputs("set label ", out);
    pcs_gnuplot_wrapped(pcs_string_text(name), length, out);
    return PCS_LINE_HEIGHT * pcs_gnuplot_measure(pcs_string_text(name), length).lines;
}

/** A label may break before its unit, but not within its number. */
static int least_cell_width(const struct sheet *sheet)
{
    const struct pcs_map_axis *x = &sheet->map->x;
    int width = CELL_WIDTH + (sheet->survey.has_other_buckets ? PCS_CHARACTER_WIDTH : 0);

    for (int i = 0; i < x->n; i++) {
        const int length = (int)strcspn(pcs_map_place_label(x, i), " ");
        width =
            GSL_MAX(width, (PCS_CHARACTER_WIDTH + 1) * GSL_MIN(length + 1, ROW_LABEL_LENGTH_MAX));
    }
    return width;
}

/** The page takes one column of a paper or two, unless a single grid is wider. */
static void arrange(struct sheet *sheet)
{
    const struct pcs_map *map = sheet->map;
    struct pcs_panel_page *page = &sheet->page;
    const int margins = page->left + page->right;
    const int labels = pcs_map_has_numbers(map) ? map->x.n : LABELS_MAX;
    const int least = margins + GSL_MAX(GRID_WIDTH_MIN, labels * least_cell_width(sheet));

    const int columns = GSL_MAX(1, GSL_MIN(page->columns, 2 * PCS_COLUMN_WIDTH / least));
    const bool is_narrow = columns == 1 && sheet->medium == PCS_ON_PAPER;
    const int width = GSL_MAX(least, (is_narrow ? 1 : 2) * PCS_COLUMN_WIDTH / columns);
    pcs_panels_arrange(page, map->shown_n, columns, width - margins);
}

/** Write the axes, and size the page for their labels. */
static void put_axes(struct sheet *sheet, FILE *out)
{
    const struct pcs_map *map = sheet->map;
    struct pcs_panel_page *page = &sheet->page;

    *page =
        pcs_panels_plan(&map->classes, map->shown_n, pcs_string_text(&sheet->title), sheet->medium);
    if (pcs_map_has_numbers(map))
        page->axis_height = GSL_MAX(GRID_HEIGHT_MIN, CELL_HEIGHT * map->y.n);
    page->left =
        (PCS_CHARACTER_WIDTH + 1) * (put_tics(map, &map->y, ROW_LABEL_LENGTH_MAX, out).length + 2);
    page->left += put_name(&sheet->y_name, page->axis_height + 3 * PCS_LINE_HEIGHT, out);
    arrange(sheet);
    fprintf(out, " at graph %.4f, 0.5 center rotate by 90 noenhanced\n",
            (0.6 * PCS_LINE_HEIGHT - page->left) / page->axis_width);
    const int room = page->axis_width * label_stride(map, &map->x) / map->x.n;
    page->bottom =
        PCS_LINE_HEIGHT * put_tics(map, &map->x, (room - 4) / PCS_CHARACTER_WIDTH, out).lines +
        PCS_LINE_HEIGHT / 3;
    const double name_place = -(page->bottom + 0.5 * PCS_LINE_HEIGHT) / page->axis_height;
    page->bottom += put_name(&sheet->x_name, page->axis_width, out) + PCS_LINE_HEIGHT / 3;
    fprintf(out, " at graph 0.5, %.4f center noenhanced\n", name_place);
    page->footer =
        SCALE_HEIGHT + PCS_LINE_HEIGHT * pcs_gnuplot_measure(pcs_string_text(&sheet->notes),
                                                             pcs_panels_notes_length(&sheet->page))
                                             .lines;
}

/* ---- the drawing ----------------------------------------------------------------------------- */

static void put_definitions(const struct sheet *sheet, FILE *out)
{
    fprintf(out,
            "\n# The colours reach from 1 / factor to factor.\nfactor = %.3g\n"
            "set palette defined (-1 '#e8833a', 0 '#ececec', 1 '#4a9fd8') maxcolors 63\n"
            "set cbrange [-1:1]\n"
            "set cbtics scale 0 offset 0, 0.4 ('1' 0)\n"
            "set for [i in '-1 1'] cbtics add (sprintf('%%.3g', factor ** (1.0 * i)) i)\n"
            "# The first columns are grid, column, row, speedup, its interval, state and label.\n"
            "# Other cells are moved out of sight, because gnuplot warns of an empty layer.\n"
            "x_if(state) = strcol(1) eq '' . grid && strcol(7) eq state ? column(2) : -9\n"
            "x_if_loss(n) = strlen(strcol(4)) && column(4) < %g ? x_if('valid') : -9\n"
            "tint(n) = strlen(strcol(4)) ? log(column(4)) / log(factor) : 0\n"
            "eval find_rows('grid', %d)\n"
            "unset grid\nset border 15 front\nset style fill solid 1 noborder\n",
            fmax(SCALE_FACTOR_MIN, sheet->survey.farthest), PCS_SLOWER_MAX, sheet->map->shown_n);
    if (sheet->survey.has[PCS_MAP_MISSING])
        fputs("set object rectangle from graph 0, 0 to graph 1, 1 back fillcolor rgb '#909090' "
              "fillstyle pattern 4 noborder\n",
              out);
}

static void put_footer(const struct sheet *sheet, FILE *out)
{
    const struct pcs_panel_page *page = &sheet->page;
    const double width = pcs_panels_width(page), height = pcs_panels_height(page);

    fprintf(out,
            "    set colorbox horizontal user origin %.5f, %.5f size %.5f, %.5f\n    set label 99 ",
            0.5 - SCALE_WIDTH / width / 2, (page->footer - SCALE_HEIGHT / 3.0) / height,
            SCALE_WIDTH / width, SCALE_HEIGHT / 4.0 / height);
    pcs_gnuplot_wrapped(pcs_string_text(&sheet->notes), pcs_panels_notes_length(&sheet->page), out);
    fprintf(out, " at screen 0.5, %.5f center noenhanced\n",
            (page->footer - SCALE_HEIGHT - 0.4 * PCS_LINE_HEIGHT) / height);
}

static void put_panel(const struct sheet *sheet, int panel, FILE *out)
{
    static const char rows[] = "\\\n         csv every ::first[grid]::last[grid] using ";
    const struct pcs_map *map = sheet->map;
    const double inset = pcs_map_has_numbers(map) ? 2 : 0;

    pcs_panels_put_title(&sheet->page, map->panels[panel].number, out);
    fprintf(out,
            "    grid = %d\n    plot "
            "%s(x_if('valid')):3:(0.5):(0.5):(tint(0)) with boxxyerror linecolor palette notitle, "
            "%s(x_if('uncertain')):3:(0.5):(0.5) with boxxyerror linecolor rgb 'white' notitle, "
            "%s(x_if('voided')):3:(0.5):(0.5) with boxxyerror linecolor rgb '#686868' notitle, "
            "%s(x_if_loss(0)):3:(%.3f):(%.3f) with boxxyerror linecolor rgb black linewidth 0.7 "
            "fillstyle empty border notitle",
            panel + 1, rows, rows, rows, rows, 0.5 - inset * map->x.n / sheet->page.axis_width,
            0.5 - inset * map->y.n / sheet->page.axis_height);
    if (pcs_map_has_numbers(map))
        fprintf(out, ", %s(x_if(strcol(7))):3:(strcol(8)) with labels noenhanced notitle", rows);
    fputs("\n    unset colorbox; unset label 99\n", out);
}

void pcs_map_write_script(const struct pcs_map *map, enum pcs_medium medium, FILE *out)
{
    struct sheet sheet = {.map = map, .medium = medium, .survey = pcs_map_survey(map)};

    word(&sheet);
    put_definitions(&sheet, out);
    put_axes(&sheet, out);
    pcs_panels_begin_page(&sheet.page, 1, out);
    put_footer(&sheet, out);
    for (int panel = 0; panel < map->shown_n; panel++)
        put_panel(&sheet, panel, out);
    pcs_panels_end_page(out);
    pcs_string_fini(&sheet.title);
    pcs_string_fini(&sheet.x_name);
    pcs_string_fini(&sheet.y_name);
    pcs_string_fini(&sheet.notes);
}
