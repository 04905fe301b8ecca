/*
 * Reads JSON records into a sheet: JSON Lines, an array of objects, or such an array inside one
 * object, like log_history in Hugging Face's trainer_state.json. Nested objects give columns named
 * outer/inner.
 */
#include <limits.h>
#include <string.h>

#include "sim/base/text/compare.h"
#include "workloads/import/json.h"
#include "workloads/import/lists/lists.h"
#include "workloads/import/names.h"

#define NAME_SIZE 1024
#define DEPTH_MAX 8
#define RANK_ROLES (PCS_LOG_LOCAL_RANK - PCS_LOG_RUN + 1)

struct records {
    struct pcs_sheet *sheet;
    struct pcs_dictionary columns;
    struct pcs_json json;
    struct pcs_lists *lists; /* NULL once the records have turned out to be those of steps */
    size_t rows_to_examine;
    bool is_wrapped; /* the first object only wraps the records */
};

static int read_records(struct records *r, int depth);

static int line_of(const struct records *r)
{
    return r->json.lines < INT_MAX ? (int)r->json.lines + 1 : INT_MAX;
}

static enum pcs_json_token next_token(struct records *r)
{
    const enum pcs_json_token token = pcs_json_next(&r->json);

    if (r->lists)
        pcs_lists_add_token(r->lists, token, r->json.text, line_of(r));
    return token;
}

static void skip_value(struct records *r, enum pcs_json_token token)
{
    for (int depth = 0; token != PCS_JSON_END; token = next_token(r)) {
        depth += pcs_json_depth_change(token);
        if (depth <= 0)
            return;
    }
}

/* @param columns  that together name the rank; -1 where there is none */
static bool repeats_a_rank(const struct pcs_sheet *sheet, const int columns[RANK_ROLES])
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary seen = {};

    for (size_t row = 0; row < sheet->rows; row++) {
        uint32_t codes[RANK_ROLES];
        for (int i = 0; i < RANK_ROLES; i++)
            codes[i] = pcs_sheet_code(sheet, row, columns[i]);
        if (pcs_dictionary_add(&seen, codes, sizeof codes) != (int)row)
            return true;
    }
    return false;
}

/* If a rank has several records with a time or a step, these are its steps, and their lists are
 * details. */
static void examine_records(struct records *r)
{
    const struct pcs_sheet *sheet = r->sheet;
    int ranks[RANK_ROLES];

    memset(ranks, -1, sizeof ranks);
    for (int i = 0; i < sheet->columns_n; i++) {
        const struct pcs_sheet_column *column = &sheet->columns[i];
        const enum pcs_log_role role = pcs_log_name_read(column->name).role;
        r->lists->has_timed_records |=
            (pcs_log_is_duration(role) || role == PCS_LOG_VALUE) && column->numbers > 0;
        r->lists->has_other_columns |=
            sheet->rows > 1 && (role == PCS_LOG_OTHER || role >= PCS_LOG_KEYS);
        r->lists->has_step |=
            role == PCS_LOG_STEP && !pcs_log_has_word(column->name, " steps batch ");
        if (role >= PCS_LOG_RUN && role <= PCS_LOG_LOCAL_RANK)
            ranks[role - PCS_LOG_RUN] = i;
    }
    if ((r->lists->has_timed_records || r->lists->has_step) && sheet->rows > 1 &&
        repeats_a_rank(sheet, ranks)) {
        pcs_lists_fini(r->lists);
        r->lists = NULL;
    }
}

static int set_value(struct records *r, const char *name)
{
    const int column = pcs_dictionary_add_text(&r->columns, name);

    if (column == r->sheet->columns_n && pcs_sheet_add_column(r->sheet, name) < 0)
        return -1;
    return pcs_sheet_set(r->sheet, column, r->json.text, 1);
}

static void clear(struct records *r)
{
    const struct pcs_sheet empty = {.file = r->sheet->file,
                                    .error = r->sheet->error,
                                    .separator = ',',
                                    .has_header = true,
                                    .header_line = 1};

    pcs_sheet_fini(r->sheet);
    pcs_dictionary_fini(&r->columns);
    *r->sheet = empty;
}

static bool wraps_records(const struct records *r, const char *name, int depth)
{
    static const char *const names[] = {"log_history", "history", "metrics", "records",
                                        "rows",        "steps",   "data",    NULL};

    return depth == 0 && r->sheet->rows == 1 && pcs_is_among(name, names);
}

/* Read the rest of an object into the last row. @return 1; 0 if the file ends first; -1 */
static int read_object(struct records *r, const char *prefix, int depth)
{
    enum pcs_json_token token;
    int rc = 1;

    while (rc > 0 && (token = next_token(r)) != PCS_JSON_OBJECT_END) {
        char name[NAME_SIZE];
        if (token != PCS_JSON_KEY) {
            const int line = line_of(r);
            return next_token(r) == PCS_JSON_END
                       ? 0
                       : pcs_sheet_refuse_at(r->sheet, line, 1,
                                             "a value without a key, expected JSON such as "
                                             "{\"rank\": 0, \"step\": 0, \"time\": 0.41}");
        }
        if (*prefix)
            snprintf(name, sizeof name, "%s/%s", prefix, r->json.text);
        else
            strcpy(name, r->json.text);
        token = next_token(r);
        if (r->is_wrapped && depth == 0) {
            skip_value(r, token);
        } else if (token == PCS_JSON_ARRAY && wraps_records(r, name, depth)) {
            clear(r);
            r->is_wrapped = true;
            rc = read_records(r, 1) < 0 ? -1 : 1;
        } else if (token == PCS_JSON_OBJECT && depth < DEPTH_MAX) {
            rc = read_object(r, name, depth + 1);
        } else {
            if (token == PCS_JSON_STRING || token == PCS_JSON_WORD)
                rc = set_value(r, name) < 0 ? -1 : 1;
            skip_value(r, token);
        }
    }
    return rc;
}

static int read_records(struct records *r, int depth)
{
    for (;;) {
        const enum pcs_json_token token = next_token(r);
        const int line = line_of(r);
        if (token == PCS_JSON_END || (depth > 0 && token == PCS_JSON_ARRAY_END))
            return 0;
        if (token != PCS_JSON_OBJECT)
            continue;
        if (r->is_wrapped && depth == 0 && r->sheet->rows == 0) {
            skip_value(r, token); /* the first object had a list of numbers, not of records */
            continue;
        }
        if (r->is_wrapped && depth == 0)
            return pcs_sheet_refuse_at(
                r->sheet, line, 1,
                "several objects that each hold a list of records, expected one record per line");
        const int rc = pcs_sheet_add_row(r->sheet, line) < 0 ? -1 : read_object(r, "", depth);
        if (rc == 0 && !(r->is_wrapped && depth == 0)) {
            r->sheet->rows--;
            r->sheet->cut_line = line;
        }
        if (rc <= 0)
            return rc;
        if (r->lists && r->lists->n > 0 && r->sheet->rows >= r->rows_to_examine) {
            r->rows_to_examine = 4 * r->sheet->rows;
            examine_records(r);
        }
    }
}

int pcs_records_read(struct pcs_sheet *sheet, FILE *in, struct pcs_lists *lists)
{
    struct records r = {.sheet = sheet, .lists = lists, .rows_to_examine = 2};

    clear(&r);
    pcs_json_init(&r.json, in);
    const int rc = read_records(&r, 0);
    sheet->end_line = line_of(&r);
    if (r.lists && r.lists->n > 0)
        examine_records(&r);
    pcs_dictionary_fini(&r.columns);
    return rc;
}
