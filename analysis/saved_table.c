#include "analysis/saved_table.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "analysis/finding/caveats.h"
#include "analysis/labels/quantities.h"
#include "analysis/result_names.h"
#include "analysis/summary.h"
#include "sim/text/yaml.h"

#define DIGITS "0123456789"
#define TITLE_LINES_MAX 8

static bool is_in_scenario(const char *column)
{
    static const char *const top_level[] = {"platform",     "placement",  "barrier",  "warmup",
                                            "replica_gpus", "collective", "workload", "costs",
                                            "train",        "gradients",  "output",   "format"};

    for (size_t i = 0; i < sizeof top_level / sizeof *top_level; i++) {
        const size_t length = strlen(top_level[i]);
        if (strncmp(column, top_level[i], length) == 0 &&
            (!column[length] || column[length] == '.'))
            return true;
    }
    return false;
}

bool pcs_saved_table_is_key(const char *column)
{
    return is_in_scenario(column) && !pcs_quantities_has_unit(column);
}

bool pcs_saved_table_is_added(const char *column)
{
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];

    pcs_summary_columns(true, columns);
    for (int i = 0; columns[i].name; i++) {
        if (strcmp(column, columns[i].name) == 0)
            return false;
    }
    return !is_in_scenario(column) && strcmp(column, "machine") != 0 &&
           strcmp(column, PCS_DIGEST_COLUMN) != 0;
}

/* ---- lines ----------------------------------------------------------------------------------- */

static int count_filled(const struct pcs_csv_reader *csv)
{
    int n = 0;

    for (int i = 0; i < csv->fields_n; i++)
        n += *csv->fields[i] != '\0';
    return n;
}

/* Only a header whose run_id has changed case is restored: otherwise "Name" is the user's column.
 */
static void restore_case(const struct pcs_csv_reader *csv)
{
    for (int i = 0; i < csv->fields_n; i++) {
        if (strcmp(csv->fields[i], "run_id") == 0)
            return;
    }
    for (int i = 0; i < csv->fields_n; i++) {
        for (char *c = csv->fields[i]; *c; c++)
            *c = (char)tolower((unsigned char)*c);
    }
}

int pcs_saved_table_header(struct pcs_csv_reader *csv)
{
    csv->is_resaved = true;
    csv->separator = 0;
    int rc = pcs_csv_reader_line(csv);
    if (rc <= 0)
        return rc < 0 ? -1 : pcs_csv_reader_refuse_start(csv, "empty file, expected a header line");
    /* A title, or the line "sep=;", fills only one cell. The error stands if no header follows. */
    if (count_filled(csv) < 2)
        pcs_csv_reader_refuse_at(csv, strchr(csv->fields[0], '\0'),
                                 "no column run_id in the header");
    for (int i = 0; rc > 0 && count_filled(csv) < 2; i++) {
        csv->separator = 0;
        rc = i < TITLE_LINES_MAX ? pcs_csv_reader_line(csv) : -1;
    }
    if (rc <= 0)
        return -1;
    restore_case(csv);
    csv->has_notes_first = pcs_saved_table_is_added(csv->fields[0]);
    return pcs_csv_reader_take_header(csv);
}

/* A machine or a caveat shows whether its name is complete. A number shows only whether it is
 * there. */
static bool is_cut_off(const struct pcs_csv_reader *csv)
{
    static const char *const machines[] = {"built-in", "smpi", "mpi", "rounds"};

    if (csv->fields_n != csv->width)
        return csv->fields_n < csv->width;
    if (strcmp(csv->names[csv->width - 1], "sim_time_s") == 0)
        return !*csv->fields[csv->width - 1];
    if (strcmp(csv->names[csv->width - 1], "caveats") == 0)
        return !pcs_caveats_read(csv->fields[csv->width - 1], &(pcs_caveat_set){0});
    for (size_t i = 0; i < sizeof machines / sizeof *machines; i++) {
        if (strcmp(csv->fields[csv->width - 1], machines[i]) == 0)
            return false;
    }
    return strcmp(csv->names[csv->width - 1], "machine") == 0;
}

int pcs_saved_table_next(struct pcs_csv_reader *csv)
{
    int rc;

    do
        rc = pcs_csv_reader_line(csv);
    while (rc > 0 && count_filled(csv) == 0);
    if (rc <= 0)
        return rc;
    char *end = strchr(csv->fields[csv->fields_n - 1], '\0');
    while (csv->fields_n > csv->width && !*csv->fields[csv->fields_n - 1])
        csv->fields_n--;
    while (csv->fields_n < csv->width && pcs_saved_table_is_added(csv->names[csv->fields_n]))
        csv->fields[csv->fields_n++] = end;
    if (csv->lacks_line_end && is_cut_off(csv))
        return pcs_csv_reader_refuse_at(
            csv, end, "cut off: the last line has no line feed, expected a complete file");
    return pcs_csv_reader_check_width(csv);
}

/* ---- cells ----------------------------------------------------------------------------------- */

/** @return where a number, perhaps with an exponent or in percent, has the decimal mark @p mark */
static char *find_mark(char *cell, char mark)
{
    char *found = cell + strspn(cell, "-" DIGITS);

    if (found == cell || *found != mark || !found[1])
        return NULL;
    return found[1 + strspn(found + 1, DIGITS "eE+-%")] ? NULL : found;
}

static void restore_truth(char *cell)
{
    static const char *const words[][2] = {
        {"true", "false"}, {"wahr", "falsch"}, {"verdadero", "falso"}};

    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        for (int k = 0; k < 2; k++) {
            if (strcasecmp(cell, words[i][k]) == 0)
                memcpy(cell, words[0][k], strlen(words[0][k]) + 1);
        }
    }
}

/* Three zeros stay, and are refused in a whole number, because 4.000 may mean four thousand. */
static void drop_zero_decimals(char *cell)
{
    char *point = find_mark(cell, '.');

    if (point && !point[1 + strspn(point + 1, "0")] && strcmp(point, ".000") != 0)
        *point = '\0';
}

static bool is_figure(const struct pcs_csv_reader *csv, int field)
{
    return pcs_csv_reader_is_asked_for(csv, field) && strcmp(csv->names[field], "name") != 0;
}

/* A row with both marks may separate thousands. Its commas then stay, so that it is refused. */
static bool has_unclear_marks(const struct pcs_csv_reader *csv)
{
    bool has_point = false, has_group = false;

    for (int i = 0; i < csv->width; i++) {
        char *cell = csv->fields[i];
        const char *point = find_mark(cell, '.'), *mark = point ? point : find_mark(cell, ',');
        if (!mark || !is_figure(csv, i))
            continue;
        has_point |= point && !strpbrk(cell, "eE");
        has_group |= *cell != '0' && mark - cell <= 3 && strlen(mark) == strlen(",000");
    }
    return has_point && has_group;
}

void pcs_saved_table_restore(const struct pcs_csv_reader *csv)
{
    const bool is_unclear = has_unclear_marks(csv);

    for (int i = 0; i < csv->width; i++) {
        pcs_yaml_drop_needless_quotes(csv->fields[i]); /* Releases up to 1.1.0 kept them. */
        char *comma = is_unclear ? NULL : find_mark(csv->fields[i], ',');
        if (comma)
            *comma = '.';
        if (is_figure(csv, i))
            drop_zero_decimals(csv->fields[i]);
        else if (pcs_saved_table_is_key(csv->names[i]))
            restore_truth(csv->fields[i]);
    }
}
