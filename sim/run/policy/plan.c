#include "sim/run/policy/plan.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "analysis/figure_text.h"
#include "analysis/results/earlier_release.h"
#include "sim/base/csv/cell.h"
#include "sim/base/csv/csv.h"
#include "sim/base/csv/unread_columns.h"
#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/system/stream.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/array.h"

#define TIME_TOLERANCE_S 1e-6
/* Another job shows from its first round on, whereas a congested run amplifies rounding gradually.
   Rounding seldom moves the first time, and any later one, by more than these shares. */
#define ROUNDING_FIRST_SHARE 0.0005
#define ROUNDING_SHARE 0.02

struct row {
    struct pcs_decision decision;
    int line;
};

struct pcs_policy_plan {
    const char *file;
    struct row *rows; /* in the order of their rounds */
    size_t n;
    const struct row *most_moved; /* whose time differs most from the run's; NULL if all agree */
    double moved_s;
    double moved_share; /* the greatest of any row */
    bool has_begun, begins_otherwise;
};

static bool has_suffix(const char *path, const char *suffix)
{
    const size_t length = strlen(path), suffix_length = strlen(suffix);

    return length >= suffix_length && strcasecmp(path + length - suffix_length, suffix) == 0;
}

bool pcs_policy_is_plan(const char *path)
{
    return has_suffix(path, ".csv") || has_suffix(path, ".csv.gz");
}

/* Undo what a spreadsheet, pandas or R does to empty cells and to fractions of seconds. */
static const char *restore_field(const struct pcs_csv_reader *csv, enum pcs_decision_field k)
{
    char *field = csv->position[k] < 0 ? NULL : csv->fields[csv->position[k]];

    if (!field || pcs_cell_is_missing(field))
        return "";
    char *comma = strchr(field, ',');
    if (comma && (k == PCS_DECISION_GRACE || k == PCS_DECISION_TIME))
        *comma = '.';
    return field;
}

static int add_row(struct pcs_policy_plan *plan, const struct pcs_scenario *s,
                   const struct pcs_csv_reader *csv)
{
    const char *fields[PCS_DECISION_FIELDS];

    for (enum pcs_decision_field k = 0; k < PCS_DECISION_FIELDS; k++)
        fields[k] = restore_field(csv, k);
    if (PCS_GROW(plan->rows, plan->n) < 0)
        return pcs_error_memory(csv->error, plan->file);
    plan->rows[plan->n].line = csv->line;
    if (pcs_decision_read(s, fields, &plan->rows[plan->n].decision, csv->error) < 0)
        return pcs_error_prefix(csv->error, "%s:%d", plan->file, csv->line);
    plan->n++;
    return 0;
}

static int compare_rounds(const void *left, const void *right)
{
    const struct row *a = left, *b = right;

    return (a->decision.round > b->decision.round) - (a->decision.round < b->decision.round);
}

static int sort_rows(struct pcs_policy_plan *plan, struct pcs_error *error)
{
    if (plan->n > 1)
        qsort(plan->rows, plan->n, sizeof *plan->rows, compare_rounds);
    for (size_t i = 1; i < plan->n; i++) {
        const struct row *a = &plan->rows[i - 1], *b = &plan->rows[i];
        if (compare_rounds(a, b) == 0)
            return pcs_error_set(error,
                                 "%s:%d: round %" PRIu32 " is also in line %d"
                                 ", expected it once",
                                 plan->file, a->line > b->line ? a->line : b->line,
                                 a->decision.round, a->line > b->line ? b->line : a->line);
    }
    return 0;
}

/* "Grace S" is the column grace_s. */
static int read_header(struct pcs_csv_reader *csv)
{
    const int rc = pcs_csv_reader_line(csv);

    if (rc <= 0)
        return rc < 0 ? -1 : pcs_csv_reader_refuse_start(csv, "empty file, expected a header line");
    for (int i = 0; i < csv->fields_n; i++) {
        for (char *c = csv->fields[i]; *c; c++)
            *c = (char)(*c == ' ' ? '_' : tolower((unsigned char)*c));
    }
    return pcs_csv_reader_take_header(csv);
}

/* Most columns are optional, so a misspelled name would change the plan unnoticed. */
static int check_columns(const struct pcs_csv_reader *csv)
{
    bool decides = false;

    for (int k = PCS_DECISION_ARRIVALS; k < PCS_DECISION_FIELDS; k++) {
        decides = decides || (k != PCS_DECISION_TIME && csv->position[k] >= 0);
        for (int i = 0; csv->position[k] < 0 && i < csv->width; i++) {
            if (!pcs_csv_reader_is_asked_for(csv, i) &&
                strncasecmp(csv->names[i], pcs_decision_columns[k], 4) == 0)
                return pcs_error_set(csv->error, "%s:%d: unknown column %s, expected %s", csv->name,
                                     csv->line, pcs_quote(csv->names[i]).text,
                                     pcs_decision_columns[k]);
        }
    }
    return decides ? 0
                   : pcs_csv_reader_refuse_start(
                         csv, "no column arrivals, grace_s, grace_from or ranks, expected the "
                              "decisions.csv of a run or a table like it");
}

/* The reader of users' tables would take a list of ranks for columns, or for one large number. */
static int begin_reading(struct pcs_csv_reader *csv, FILE *in, const char *path,
                         struct pcs_error *error)
{
    pcs_csv_reader_init(csv, in, path, pcs_decision_columns, PCS_DECISION_FIELDS, error);
    csv->required_n = 1;
    csv->separator = 0;
    csv->is_resaved = true;
    return read_header(csv) < 0 ? -1 : check_columns(csv);
}

static void warn_of_unread(const struct pcs_csv_reader *csv, const struct pcs_notices *notices)
{
    struct pcs_unread_columns unread = {};
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string text = {};

    for (int i = 0; i < csv->width; i++) {
        const bool is_index_of_r = strcmp(csv->names[i], "x") == 0; /* in lower case by now */
        if (!pcs_csv_reader_is_asked_for(csv, i) && !is_index_of_r)
            pcs_unread_columns_add(&unread, csv->names[i]);
    }
    if (unread.n == 0)
        return;
    pcs_unread_columns_finish(&unread, &text);
    for (int k = 0; k < PCS_DECISION_FIELDS; k++)
        pcs_string_add(&text, "%s%s", k > 0 ? "," : "; a plan has only the columns ",
                       pcs_decision_columns[k]);
    pcs_notify_verbatim(notices, "%s: warning: %s.", csv->name, pcs_string_text(&text));
}

void pcs_policy_plan_warn(const char *path, const struct pcs_notices *notices)
{
    [[gnu::cleanup(pcs_csv_reader_fini)]] struct pcs_csv_reader csv = {};
    struct pcs_error error;

    if (!pcs_policy_is_plan(path))
        return;
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open(path);
    if (in && begin_reading(&csv, in, path, &error) == 0)
        warn_of_unread(&csv, notices);
}

static int read_rows(struct pcs_policy_plan *plan, const struct pcs_scenario *s, FILE *in,
                     struct pcs_error *error)
{
    [[gnu::cleanup(pcs_csv_reader_fini)]] struct pcs_csv_reader csv;
    int rc = begin_reading(&csv, in, plan->file, error);

    while (rc == 0 && (rc = pcs_csv_reader_next(&csv)) > 0)
        rc = add_row(plan, s, &csv);
    return rc < 0 ? -1 : sort_rows(plan, error);
}

struct pcs_policy_plan *pcs_policy_plan_read(const struct pcs_scenario *scenario,
                                             struct pcs_error *error)
{
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open(scenario->policy_file);

    if (!in) {
        pcs_error_system(error, errno, "%s", scenario->policy_file);
        return NULL;
    }
    struct pcs_policy_plan *plan = PCS_NEW(struct pcs_policy_plan, 1);
    plan->file = scenario->policy_file;
    if (read_rows(plan, scenario, in, error) == 0)
        return plan;
    pcs_policy_plan_destroy(plan);
    return NULL;
}

void pcs_policy_plan_destroy(struct pcs_policy_plan *plan)
{
    if (!plan)
        return;
    for (size_t i = 0; i < plan->n; i++)
        free(plan->rows[i].decision.ranks);
    free(plan->rows);
    free(plan);
}

static void compare_time(struct pcs_policy_plan *plan, const struct row *row, double now_s)
{
    const double moved_s = fabs(row->decision.time_s - now_s);
    const bool is_first = !plan->has_begun;

    plan->has_begun = now_s > TIME_TOLERANCE_S;
    if (!(moved_s > TIME_TOLERANCE_S))
        return;
    plan->moved_share = fmax(plan->moved_share, moved_s / fmax(row->decision.time_s, now_s));
    plan->begins_otherwise |= is_first && plan->moved_share > ROUNDING_FIRST_SHARE;
    if (moved_s > plan->moved_s) {
        plan->most_moved = row;
        plan->moved_s = moved_s;
    }
}

void pcs_policy_plan_print_drift(const struct pcs_policy_plan *plan, FILE *out)
{
    char time[PCS_FIGURE_TEXT_SIZE];

    if (!plan->most_moved)
        return;
    const struct pcs_release_name earlier =
        pcs_earlier_release(pcs_path_directory(plan->file).text);
    const bool is_small = !plan->begins_otherwise && plan->moved_share <= ROUNDING_SHARE;
    pcs_figure_text(plan->moved_s, "s", time);
    fprintf(out,
            "%s:%d"
            ": %s: the times of this run differ from the table's by up to %s (round %" PRIu32
            "), and by up to %.3g %%. ",
            plan->file, plan->most_moved->line, is_small || *earlier.text ? "note" : "warning",
            time, plan->most_moved->decision.round, 100 * plan->moved_share);
    if (*earlier.text)
        fprintf(out,
                "The table is from release %s, which had another model, so its policy might "
                "decide otherwise here.\n",
                earlier.text);
    else if (is_small)
        fputs("If the scenario is unchanged, the cause is the rounding of another release or "
              "machine.\n",
              out);
    else
        fputs("The table may belong to another job, and its policy might decide otherwise here. "
              "Check the scenario, the seed and the machine, or run the policy itself.\n",
              out);
}

int pcs_policy_plan_take(struct pcs_policy_plan *plan, uint32_t round, double now_s,
                         struct pcs_decision *decision, struct pcs_error *error)
{
    const struct row wanted = {.decision.round = round};
    struct row *row =
        plan->n > 0 ? bsearch(&wanted, plan->rows, plan->n, sizeof *plan->rows, compare_rounds)
                    : NULL;

    if (!row)
        return pcs_error_set(error,
                             "%s: round %" PRIu32 ": the table has no row for it, expected one for "
                             "each round that does not wait for all ranks",
                             plan->file, round);
    compare_time(plan, row, now_s);
    *decision = row->decision;
    row->decision.ranks = NULL;
    return 0;
}
