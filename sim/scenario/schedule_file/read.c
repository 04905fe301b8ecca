/*
 * Reads the rows of a schedule file, checks each by itself, and groups them by rank.
 */
#include <errno.h>
#include <math.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "sim/base/csv/sheet/sheet.h"
#include "sim/base/system/file.h"
#include "sim/base/system/stream.h"
#include "sim/base/text/allocate.h"
#include "sim/scenario/schedule_file/rows.h"

/* A message has three adjacent columns: the peer, the first block and the end. */
enum column { RANK, SEND, RECEIVE = SEND + 3, OP = RECEIVE + 3, COLUMNS };

static const char *const names[COLUMNS] = {
    "rank",         "send_to",       "send_first",  "send_end",
    "receive_from", "receive_first", "receive_end", "op"};

struct reading {
    struct pcs_schedule_rows *rows;
    struct pcs_sheet sheet;
    int columns[COLUMNS];
    size_t row; /* of the sheet */
    int greatest_rank;
    int widest_line; /* of the first row with the greatest end */
    size_t received; /* blocks, in all rows so far */
};

int pcs_schedule_rows_refuse(const struct pcs_schedule_rows *rows, int line, const char *format,
                             ...)
{
    const struct pcs_source source = {.name = rows->file, .has_places = true};
    struct pcs_error cause;
    va_list arguments;

    va_start(arguments, format);
    pcs_error_set_list(&cause, format, arguments);
    va_end(arguments);
    return pcs_error_at(rows->error, (struct pcs_place){&source, line, line > 0}, "%s", cause.text);
}

void pcs_schedule_rows_fini(struct pcs_schedule_rows *rows)
{
    free(rows->at);
    free(rows->first);
    free(rows->order);
}

/* ---- one row --------------------------------------------------------------------------------- */

static bool is_empty(const struct reading *r, int column)
{
    return pcs_sheet_is_missing(&r->sheet, r->row, r->columns[column]);
}

/* @return the whole number in a cell; -1 if it holds none from 0 to @p most */
static int find_whole(const struct reading *r, int column, int most)
{
    const double number = pcs_sheet_number(&r->sheet, r->row, r->columns[column]);

    return number >= 0 && number <= most && number == floor(number) ? (int)number : -1;
}

#define REFUSE_CELL(r, column, ...)                                                                \
    (pcs_sheet_refuse_cell(&(r)->sheet, (r)->row, (r)->columns[column], __VA_ARGS__), -1)

static int read_rank(struct reading *r, int column, int *rank)
{
    const int ranks = r->rows->ranks > 0 ? r->rows->ranks : PCS_SCHEDULE_RANKS_MAX;

    *rank = find_whole(r, column, ranks - 1);
    if (*rank < 0)
        return REFUSE_CELL(r, column, "expected one of the %d ranks %s, from 0 to %d%s", ranks,
                           r->rows->ranks > 0 ? "of the job" : "that a table can have", ranks - 1,
                           column == RANK ? "" : ", or three empty cells for no message");
    r->greatest_rank = MAX(r->greatest_rank, *rank);
    return 0;
}

static int read_message(struct reading *r, int column, int rank, int *peer, struct pcoll_span *span)
{
    const int most = PCS_SCHEDULE_CELLS_MAX;

    *peer = PCOLL_NOBODY;
    if (is_empty(r, column) && is_empty(r, column + 1) && is_empty(r, column + 2))
        return 0;
    if (read_rank(r, column, peer) < 0)
        return -1;
    if (*peer == rank)
        return REFUSE_CELL(r, column, "expected another rank than that of the row");
    *span =
        (struct pcoll_span){find_whole(r, column + 1, most - 1), find_whole(r, column + 2, most)};
    if (span->first < 0)
        return REFUSE_CELL(r, column + 1, "expected a block from 0 to %d", most - 1);
    if (span->end <= span->first)
        return REFUSE_CELL(r, column + 2,
                           "expected a whole number from %d to %d, since a range excludes its end",
                           span->first + 1, most);
    if (span->end > r->rows->blocks) {
        r->rows->blocks = span->end;
        r->widest_line = pcs_sheet_line(&r->sheet, r->row);
    }
    return 0;
}

/* A row that only sends may have an operation too, which has no effect. */
static int read_op(const struct reading *r, struct pcs_schedule_row *row)
{
    struct pcs_cell_text room;
    const char *text = pcs_sheet_text(&r->sheet, r->row, r->columns[OP], &room);
    const bool receives = row->receive_from != PCOLL_NOBODY, copies = strcasecmp(text, "copy") == 0;

    if (!copies && strcasecmp(text, "reduce") != 0 && (receives || !is_empty(r, OP)))
        return REFUSE_CELL(r, OP, "expected reduce or copy");
    row->op = !receives ? PCOLL_NOTHING : copies ? PCOLL_COPY : PCOLL_REDUCE;
    return 0;
}

static int read_row(struct reading *r, struct pcs_schedule_row *row)
{
    *row = (struct pcs_schedule_row){.line = pcs_sheet_line(&r->sheet, r->row),
                                     .source = PCS_NO_ROW,
                                     .target = PCS_NO_ROW,
                                     .room = PCS_NO_ROW};
    if (read_rank(r, RANK, &row->rank) < 0 ||
        read_message(r, SEND, row->rank, &row->send_to, &row->send) < 0 ||
        read_message(r, RECEIVE, row->rank, &row->receive_from, &row->receive) < 0 ||
        read_op(r, row) < 0)
        return -1;
    r->received += (size_t)(row->receive.end - row->receive.first);
    if (r->received > PCS_SCHEDULE_RECEIVED_MAX)
        return pcs_schedule_rows_refuse(r->rows, row->line,
                                        "the rows up to here receive too many blocks; expected at "
                                        "most %d in all, so use fewer and larger blocks",
                                        PCS_SCHEDULE_RECEIVED_MAX);
    return 0;
}

/* ---- all rows -------------------------------------------------------------------------------- */

static int read_rows(struct reading *r)
{
    struct pcs_schedule_rows *rows = r->rows;

    if (r->sheet.columns_n == 0)
        return pcs_schedule_rows_refuse(rows, 0,
                                        "empty file; expected the header " PCS_SCHEDULE_HEADER);
    if (pcs_sheet_find_columns(&r->sheet, names, COLUMNS, COLUMNS, (1U << OP) - 1, r->columns) < 0)
        return -1;
    rows->at = PCS_NEW(struct pcs_schedule_row, r->sheet.rows);
    for (; r->row < r->sheet.rows; r->row++) {
        struct pcs_schedule_row *row = &rows->at[rows->n];
        if (read_row(r, row) < 0)
            return -1;
        /* A row without any message takes no time, and is dropped. */
        rows->n += row->send_to != PCOLL_NOBODY || row->receive_from != PCOLL_NOBODY;
    }
    return 0;
}

static int check_size(const struct reading *r)
{
    const struct pcs_schedule_rows *rows = r->rows;

    if (rows->n == 0 && rows->ranks != 1)
        return pcs_schedule_rows_refuse(rows, r->sheet.end_line,
                                        "no rows; expected one for each step of each rank");
    if (rows->ranks > r->greatest_rank + 1)
        return pcs_schedule_rows_refuse(
            rows, r->sheet.end_line,
            "the table has %d ranks, but the job has %d; expected a table for %d ranks",
            r->greatest_rank + 1, rows->ranks, rows->ranks);
    const int blocks_max = PCS_SCHEDULE_CELLS_MAX / (r->greatest_rank + 1);
    if (rows->blocks > blocks_max)
        return pcs_schedule_rows_refuse(rows, r->widest_line,
                                        "%d blocks are too many; expected at most %d with %d ranks",
                                        rows->blocks, blocks_max, r->greatest_rank + 1);
    return 0;
}

/* A counting sort, which keeps the order of each rank's rows. */
static void group_by_rank(struct pcs_schedule_rows *rows)
{
    struct pcs_schedule_row *grouped = PCS_NEW(struct pcs_schedule_row, rows->n);

    rows->first = PCS_NEW(int, rows->ranks + 1);
    for (int i = 0; i < rows->n; i++)
        rows->first[rows->at[i].rank]++;
    for (int rank = 1; rank <= rows->ranks; rank++)
        rows->first[rank] += rows->first[rank - 1];
    for (int i = rows->n - 1; i >= 0; i--)
        grouped[--rows->first[rows->at[i].rank]] = rows->at[i];
    free(rows->at);
    rows->at = grouped;
}

int pcs_schedule_rows_read(struct pcs_schedule_rows *rows)
{
    struct reading r = {.rows = rows,
                        .sheet = {.file = rows->file,
                                  .error = rows->error,
                                  .has_short_rows = true,
                                  .rows_max = PCS_SCHEDULE_ROWS_MAX}};

    if (rows->ranks > PCS_SCHEDULE_RANKS_MAX)
        return pcs_schedule_rows_refuse(rows, 0,
                                        "%d ranks are too many for a table; expected at most %d",
                                        rows->ranks, PCS_SCHEDULE_RANKS_MAX);
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open(rows->file);
    if (!in)
        return pcs_error_system(rows->error, errno, "%s", rows->file);
    rows->blocks = 1;
    const bool is_read =
        pcs_sheet_read(&r.sheet, in) == 0 && read_rows(&r) == 0 && check_size(&r) == 0;
    pcs_sheet_fini(&r.sheet);
    rows->ranks = r.greatest_rank + 1;
    if (is_read)
        group_by_rank(rows);
    return is_read ? 0 : -1;
}
