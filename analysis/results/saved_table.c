#include "analysis/results/saved_table.h"

#include <ctype.h>
#include <string.h>

#include "analysis/labels/quantities.h"
#include "analysis/summary.h"
#include "platforms/platform.h"
#include "sim/base/text/compare.h"
#include "sim/base/version/result_names.h"
#include "sim/scenario/keys/key.h"

#define TITLE_LINES_MAX 8

/* A summary has its own columns for the keys that describe every run. */
static bool is_in_scenario(const char *column)
{
    const size_t length = strcspn(column, ".");

    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        if (*key->path == *column && strncmp(key->path, column, length) == 0 &&
            (!key->path[length] || key->path[length] == '.'))
            return key->path[length] || pcs_summary_column_number(key->path) < 0;
    }
    return strcmp(column, "format") == 0;
}

bool pcs_saved_table_is_key(const char *column)
{
    return is_in_scenario(column) && !pcs_quantities_has_unit(column);
}

static bool is_machine(const char *cell)
{
    static const char *const machines[] = {"built-in", "smpi", "mpi", "rounds", NULL};

    return pcs_is_among(cell, machines);
}

/** @return a column of summary.csv or one that results.csv adds; otherwise one without a name */
static struct pcs_column find_column(const char *name)
{
    static const struct pcs_column of_sweeps[] = {
        {.name = "machine", .type = PCS_COLUMN_TEXT, .is_whole = is_machine},
        {.name = PCS_DIGEST_COLUMN, .type = PCS_COLUMN_LIST},
        {.name = NULL, .type = PCS_COLUMN_FIGURE}};
    const struct pcs_column *column = of_sweeps;
    const int number = pcs_summary_column_number(name);

    if (number >= 0) {
        struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];
        pcs_summary_columns(true, columns);
        return columns[number];
    }
    while (column->name && strcmp(column->name, name) != 0)
        column++;
    return *column;
}

/** @return whether a column is neither one of pcollsim's figures nor named like a scenario key */
static bool is_added(const struct pcs_csv_reader *csv, int field)
{
    const struct pcs_column column = find_column(csv->names[field]);

    return column.name ? column.companion && pcs_rows_find(csv, &column) != field
                       : !is_in_scenario(csv->names[field]);
}

/* pcollsim writes the keys before run_id, and behind it their numbers, such as costs.call_s. */
bool pcs_saved_table_is_users(const struct pcs_csv_reader *csv, int field)
{
    const char *name = csv->names[field];
    const int keys_end = pcs_csv_reader_find(csv, "run_id");

    if (!is_in_scenario(name))
        return is_added(csv, field) && strcmp(name, PCS_RUN_COLUMN) != 0;
    for (int key = 0; key < keys_end && pcs_quantities_has_unit(name); key++) {
        if (is_in_scenario(csv->names[key]) && pcs_starts_with(name, csv->names[key]))
            return false;
    }
    return field > keys_end;
}

/* Keys stand before run_id. If the columns were reordered, keys are recognised by their names. */
bool pcs_saved_table_holds_key(const struct pcs_csv_reader *csv, int field)
{
    const char *name = csv->names[field];

    if (pcs_saved_table_is_key(name))
        return true;
    if (field >= pcs_csv_reader_find(csv, "run_id") || !*name || strcmp(name, "machine") == 0 ||
        strcmp(name, PCS_DIGEST_COLUMN) == 0)
        return false;
    return is_added(csv, field) || strcmp(name, "name") == 0 || strcmp(name, "ranks") == 0 ||
           strcmp(name, "seed") == 0;
}

/* ---- header ---------------------------------------------------------------------------------- */

static int count_filled(const struct pcs_csv_reader *csv)
{
    int n = 0;

    for (int i = 0; i < csv->fields_n; i++)
        n += *csv->fields[i] != '\0';
    return n;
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
    pcs_csv_restore_case(csv->fields, csv->fields_n, "run_id");
    if (pcs_csv_reader_take_header(csv) < 0)
        return -1;
    csv->has_notes_first = is_added(csv, 0);
    return 0;
}

/* ---- rows ------------------------------------------------------------------------------------ */

/* @return the last column that pcollsim wrote, or 0 */
static int find_last_own(const struct pcs_csv_reader *csv)
{
    int field = csv->width - 1;

    while (field > 0 && is_added(csv, field))
        field--;
    return field;
}

static int find_keys_end(const struct pcs_csv_reader *csv)
{
    int end = csv->width;

    while (end > 0 && !pcs_saved_table_holds_key(csv, end - 1))
        end--;
    return end;
}

/* @return the digits before the exponent, without leading zeros; 1 for zero */
static int count_digits(const char *cell)
{
    int n = 0;

    for (const char *c = cell + strspn(cell, "-0.,"); *c && !isalpha((unsigned char)*c); c++)
        n += isdigit((unsigned char)*c) != 0;
    return n == 0 && *cell == '0' ? 1 : n;
}

static void remember(struct pcs_saved_rows *rows, const char *cell)
{
    const int digits = count_digits(cell);

    rows->n++;
    if (!*cell)
        return;
    if (!rows->has_filled_cell || digits < rows->least_digits)
        rows->least_digits = digits;
    rows->has_filled_cell = true;
    snprintf(rows->last_text, sizeof rows->last_text, "%s", cell);
    rows->has_fraction |= strpbrk(cell, ".,") != NULL;
    rows->has_no_exponent |= !strpbrk(cell, "eE");
}

/* A number has no end mark, so it is compared with the numbers above it. */
static bool is_number_cut(const struct pcs_saved_rows *rows, const char *cell)
{
    const char *exponent = strpbrk(cell, "eE");
    const int digits = count_digits(cell);

    if (exponent) /* pcollsim and spreadsheets write a sign and at least two digits. */
        return strlen(exponent) < strlen("e-05");
    if (!rows->has_no_exponent) /* This also refuses a first row, which nothing confirms. */
        return true;
    return digits < rows->least_digits && (!rows->has_fraction || 2 * digits <= rows->least_digits);
}

/* The figures of the same unit in its row were saved with the same precision. */
static bool is_confirmed_by_row(const struct pcs_csv_reader *csv, const struct pcs_column *column,
                                int last_own)
{
    struct pcs_saved_rows alike = {};
    const char *longest = "";

    for (int i = 0; column->unit && i < last_own; i++) {
        const char *unit = find_column(csv->names[i]).unit;
        if (unit && strcmp(unit, column->unit) == 0 &&
            count_digits(csv->fields[i]) > count_digits(longest))
            longest = csv->fields[i];
    }
    remember(&alike, longest);
    return alike.has_filled_cell && !is_number_cut(&alike, csv->fields[last_own]);
}

static bool is_start_of(const char *cell, const char *whole)
{
    return strlen(cell) < strlen(whole) && strncmp(cell, whole, strlen(cell)) == 0;
}

/* A row can lack its network, as those of a real MPI do. */
static bool needs_network(const struct pcs_csv_reader *csv, const struct pcs_saved_rows *rows)
{
    const int machine = pcs_csv_reader_find(csv, "machine");
    const int revision = pcs_csv_reader_find(csv, "network_revision");

    if (revision >= csv->fields_n || !isdigit((unsigned char)*csv->fields[revision]))
        return false;
    return machine >= 0 && machine < csv->fields_n ? strcmp(csv->fields[machine], "mpi") != 0
                                                   : rows->has_filled_cell;
}

/* A file may have any name, so only the start of a model or of the network above counts as cut. */
static bool is_network_cut(const struct pcs_csv_reader *csv, const struct pcs_saved_rows *rows,
                           const char *cell)
{
    bool is_cut = is_start_of(cell, rows->last_text);

    if (!*cell)
        return needs_network(csv, rows);
    for (const struct pcs_name *model = pcs_platform_models; model->name; model++) {
        if (strcmp(cell, model->name) == 0)
            return false;
        is_cut |= is_start_of(cell, model->name);
    }
    return is_cut;
}

/* The type of the last column decides how its cell is judged.
   @param last_own  the last column that pcollsim wrote */
static bool is_cut_off(const struct pcs_csv_reader *csv, const struct pcs_saved_rows *rows,
                       int last_own)
{
    if (csv->fields_n != last_own + 1)
        return csv->fields_n <= last_own;
    const struct pcs_column column = find_column(csv->names[last_own]);
    const char *cell = csv->fields[last_own];
    if (column.is_whole)
        return strcmp(cell, "NA") != 0 && !column.is_whole(cell);
    if (column.is_free_text)
        return is_network_cut(csv, rows, cell);
    if (!*cell && column.group && last_own > 0 &&
        find_column(csv->names[last_own - 1]).group == column.group)
        return *csv->fields[last_own - 1] != '\0';
    if (!*cell) /* A row can lack the optional columns. */
        return rows->n == 0 || rows->has_filled_cell;
    if (column.type == PCS_COLUMN_KNOWN) /* a small number */
        return cell[strspn(cell, "0123456789.,")] && strcmp(cell, "NA") != 0;
    if (csv->fields_n < csv->width && rows->n > 0 && !rows->has_short_row)
        return true;
    return !cell[strspn(cell, "0123456789.,eE+-")] && is_number_cut(rows, cell) &&
           !is_confirmed_by_row(csv, &column, last_own);
}

int pcs_saved_table_next(struct pcs_csv_reader *csv, struct pcs_saved_rows *rows)
{
    int rc;

    do
        rc = pcs_csv_reader_line(csv);
    while (rc > 0 && count_filled(csv) == 0);
    if (rc <= 0)
        return rc;
    const int last_own = rows->n > 0 ? rows->last_own : find_last_own(csv);
    char *end = strchr(csv->fields[csv->fields_n - 1], '\0');
    if (csv->lacks_line_end && is_cut_off(csv, rows, last_own))
        return pcs_csv_reader_refuse_at(
            csv, end, "cut off: the last line has no line feed, expected a complete file");
    while (csv->fields_n > csv->width && !*csv->fields[csv->fields_n - 1])
        csv->fields_n--;
    rows->has_short_row |= csv->fields_n < csv->width;
    /* A spreadsheet may omit the empty cells at the end of a row, as the words of most kinds are.
     */
    while (csv->fields_n < csv->width &&
           (csv->fields_n > last_own || pcs_starts_with(csv->names[csv->fields_n], "words_")))
        csv->fields[csv->fields_n++] = end;
    if (pcs_csv_reader_check_width(csv) < 0)
        return -1;
    rows->last_own = last_own;
    if (rows->n == 0)
        rows->keys_end = find_keys_end(csv);
    remember(rows, csv->fields[last_own]);
    return 1;
}
