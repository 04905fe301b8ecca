/*
 * The map as text: its CSV, and its grids for the terminal.
 */
#include <math.h>

#include "analysis/charts/chart.h"
#include "analysis/map/map.h"
#include "sim/base/text/text_table.h"

static void write_cell(const struct pcs_map *map, int panel, int column, int row, FILE *out)
{
    static const char *const states[] = {"missing", "voided", "uncertain", "valid"};
    const struct pcs_map_cell cell = pcs_map_cell(map, panel, column, row);

    if (!cell.group)
        return;
    fprintf(out, "%d,%d,%d", panel + 1, column + 1, row + 1);
    pcs_rows_put_numbers((double[]){cell.speedup.mean, cell.speedup.low, cell.speedup.high}, 3,
                         out);
    fprintf(out, ",%s,%s,%d,%s", states[cell.state], cell.state == PCS_MAP_MISSING ? "" : cell.text,
            cell.group->members_n, map->basis.metric);
    pcs_rows_put_text(pcs_map_panel_label(map, panel), out);
    pcs_rows_put_numbers((double[]){map->x.levels[column]->number, map->y.levels[row]->number}, 2,
                         out);
    pcs_chart_end_row(map->report, cell.group, out);
}

void pcs_map_write_data(const struct pcs_map *map, FILE *out)
{
    fputs("grid,column,row,speedup,speedup_low,speedup_high,state,label,runs,metric,panel,x,y",
          out);
    pcs_chart_end_row(map->report, NULL, out);
    for (int panel = 0; panel < map->panels_n; panel++) {
        for (int i = 0; i < map->x.n * map->y.n; i++)
            write_cell(map, panel, i % map->x.n, i / map->x.n, out);
    }
}

/** A grid has no column for the staleness, so its title gives the range. */
static void print_title(const struct pcs_map *map, int panel, FILE *out)
{
    const struct pcs_report *report = map->report;
    double low = NAN, high = NAN;
    char range[PCS_VIEW_TEXT_SIZE];

    for (int g = 0; g < report->groups_n; g++) {
        if (map->classes.of[g] != map->panels[panel].number)
            continue;
        const double staleness =
            pcs_view_value(report, NULL, &report->groups[g], PCS_VIEW_AGE).mean;
        low = fmin(low, staleness);
        high = fmax(high, staleness);
    }
    pcs_view_range_text(low, high, PCS_VIEW_AGE, range);
    fputs(panel > 0 ? "\n" : "", out);
    for (const char *c = pcs_map_panel_label(map, panel); *c; c++)
        fputc((unsigned char)*c < ' ' ? '?' : *c, out);
    fprintf(out, " (mean staleness %s)\n", range);
}

static void print_grid(const struct pcs_map *map, int panel, const char *corner, FILE *out)
{
    const char *headings[PCS_MAP_PLACES_MAX + 1] = {corner};
    struct pcs_text_table table = {
        .headings = headings, .columns_n = map->x.n + 1, .left_n = 1, .is_spaced = true};

    print_title(map, panel, out);
    for (int column = 0; column < map->x.n; column++)
        headings[column + 1] = pcs_map_place_label(&map->x, column);
    for (int row = map->y.n - 1; row >= 0; row--) {
        pcs_text_table_put(&table, "%s", pcs_map_place_label(&map->y, row));
        for (int column = 0; column < map->x.n; column++)
            pcs_text_table_put(&table, "%s", pcs_map_cell(map, panel, column, row).text);
    }
    pcs_text_table_write(&table, PCS_AS_TEXT, out);
}

void pcs_map_print(const struct pcs_map *map, FILE *out)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string corner = {};

    pcs_string_add(&corner, "%s \\ %s", pcs_settings_short_name(map->settings, map->y.key),
                   pcs_settings_short_name(map->settings, map->x.key));
    for (int panel = 0; panel < map->shown_n; panel++)
        print_grid(map, panel, pcs_string_text(&corner), out);
}

void pcs_map_explain_marks(const struct pcs_map *map, struct pcs_string *text)
{
    const struct pcs_map_survey survey = pcs_map_survey(map);

    if (survey.has[PCS_MAP_UNCERTAIN])
        pcs_string_add(text, " In parentheses, the interval includes 1.");
    if (survey.has[PCS_MAP_VOIDED])
        pcs_string_add(text, " A caveat voids the cells with a question mark.");
}
