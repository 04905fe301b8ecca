/*
 * The storage of a sheet. The top two bits of a cell give its kind. A short number holds its count
 * of decimals in the next 4 bits and its digits in the other 26; the other kinds hold an index.
 */
#include "sim/base/csv/sheet/sheet.h"

#include <math.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/cell.h"
#include "sim/base/text/allocate.h"

enum kind { TEXT, LONG_NUMBER, WITH_POINT, WITH_COMMA };

#define KIND_SHIFT 30
#define DECIMALS_SHIFT 26
#define INDEX_MASK ((1U << KIND_SHIFT) - 1)
#define DIGITS_MASK ((1U << DECIMALS_SHIFT) - 1)

/* These bound the memory for columns of dates or messages, and for the positions in errors. */
#define DISTINCT_TEXTS_MAX (1 << 19)
#define OFFSETS_MAX 1024

void pcs_sheet_column_fini(struct pcs_sheet_column *column)
{
    free(column->name);
    free(column->cells);
    free(column->offsets);
}

void pcs_sheet_fini(struct pcs_sheet *sheet)
{
    for (int i = 0; i < sheet->columns_n; i++)
        pcs_sheet_column_fini(&sheet->columns[i]);
    free(sheet->columns);
    free(sheet->preamble);
    free(sheet->long_numbers);
    free(sheet->lines);
    pcs_dictionary_fini(&sheet->texts);
    *sheet = (struct pcs_sheet){};
}

/* ---- filling ---- */

void pcs_sheet_rename(struct pcs_sheet *sheet, int column, const char *name)
{
    char *copy = pcs_text_copy(name);

    free(sheet->columns[column].name);
    sheet->columns[column].name = copy;
}

int pcs_sheet_add_column(struct pcs_sheet *sheet, const char *name)
{
    if (sheet->columns_n == PCS_SHEET_COLUMNS_MAX)
        return pcs_sheet_refuse_header(sheet, "too many columns, expected at most %d",
                                       PCS_SHEET_COLUMNS_MAX);
    PCS_PUSH(sheet->columns, sheet->columns_n)->name = pcs_text_copy(name);
    return sheet->columns_n - 1;
}

int pcs_sheet_add_row(struct pcs_sheet *sheet, int line)
{
    const struct pcs_sheet_line *last = sheet->lines_n ? &sheet->lines[sheet->lines_n - 1] : NULL;

    if (sheet->cells_n > PCS_SHEET_CELLS_MAX || sheet->rows > PCS_SHEET_CELLS_MAX)
        return pcs_sheet_refuse_at(sheet, line, 1, "too many cells, expected at most %zu",
                                   PCS_SHEET_CELLS_MAX);
    if (sheet->rows_max > 0 && sheet->rows == sheet->rows_max)
        return pcs_sheet_refuse_at(sheet, line, 1, "too many rows, expected at most %zu",
                                   sheet->rows_max);
    if (!last || (size_t)(line - last->line) != sheet->rows - last->row)
        *PCS_PUSH(sheet->lines, sheet->lines_n) = (struct pcs_sheet_line){sheet->rows, line};
    sheet->rows++;
    return 0;
}

static void add_evidence(struct pcs_mark_evidence *evidence, const struct pcs_cell_number *number)
{
    const enum pcs_mark mark = number->decimal_mark == ',' ? PCS_MARK_COMMA : PCS_MARK_POINT;

    if (number->is_plain && pcs_cell_is_ambiguous(number->digits, number->decimals)) {
        evidence->open_n[mark]++;
        evidence->open_sum[mark] += number->value;
        return;
    }
    evidence->clear_n += number->value != 0;
    evidence->clear_sum += number->value;
    evidence->is_decimal[mark] |= number->decimal_mark != 0;
    evidence->is_thousands[PCS_MARK_POINT] |= number->thousands_mark == '.';
    evidence->is_thousands[PCS_MARK_COMMA] |= number->thousands_mark == ',';
}

static uint32_t encode_number(struct pcs_sheet *sheet, struct pcs_sheet_column *column,
                              struct pcs_cell_number *number)
{
    if (number->has_unit && column->with_unit++ == 0)
        column->unit = number->unit;
    if (number->has_unit && number->unit != column->unit) {
        number->value *= pow(10, number->unit - column->unit);
        number->is_plain = false;
    }
    add_evidence(&column->evidence, number);
    column->numbers++;
    const bool is_whole =
        (number->is_plain && number->decimals == 0) || number->value == floor(number->value);
    column->fractions += !is_whole;
    if ((!number->is_plain || number->digits > DIGITS_MASK) && is_whole && number->value >= 0 &&
        number->value <= DIGITS_MASK)
        return (uint32_t)WITH_POINT << KIND_SHIFT | (uint32_t)number->value;
    if (number->is_plain && number->digits <= DIGITS_MASK)
        return (uint32_t)(number->decimal_mark == ',' ? WITH_COMMA : WITH_POINT) << KIND_SHIFT |
               (uint32_t)number->decimals << DECIMALS_SHIFT | (uint32_t)number->digits;
    *PCS_PUSH(sheet->long_numbers, sheet->long_numbers_n) = number->value;
    column->negatives += number->value < 0;
    return (uint32_t)LONG_NUMBER << KIND_SHIFT | (uint32_t)(sheet->long_numbers_n - 1);
}

static uint32_t encode_text(struct pcs_sheet *sheet, struct pcs_sheet_column *column,
                            const char *text)
{
    int index = pcs_dictionary_find(&sheet->texts, text, strlen(text));

    column->texts++;
    if (index < 0) {
        const char *kept = column->distinct_texts++ < DISTINCT_TEXTS_MAX ? text : "...";
        index = pcs_dictionary_add_text(&sheet->texts, kept);
    }
    return (uint32_t)(index + 1);
}

static void append(struct pcs_sheet_column *column, uint32_t code, int offset)
{
    *PCS_PUSH(column->cells, column->n) = code;
    if (column->offsets_n < OFFSETS_MAX)
        *PCS_PUSH(column->offsets, column->offsets_n) =
            (uint16_t)(offset <= UINT16_MAX ? offset : 1);
}

int pcs_sheet_set(struct pcs_sheet *sheet, int column, const char *text, int offset)
{
    struct pcs_sheet_column *to = &sheet->columns[column];
    struct pcs_cell_number number;
    uint32_t code = 0;

    if (*text)
        code = pcs_cell_read_number(text, &number) ? encode_number(sheet, to, &number)
                                                   : encode_text(sheet, to, text);
    if (to->n == 0)
        to->first = sheet->rows - 1;
    if (to->first + to->n == sheet->rows)
        return pcs_sheet_refuse_cell(sheet, sheet->rows - 1, column,
                                     "and is given again in the same row; expected it once");
    for (; to->first + to->n < sheet->rows; sheet->cells_n++) {
        if (sheet->cells_n > 2 * PCS_SHEET_CELLS_MAX)
            return pcs_error_set(sheet->error, "%s: more than %zu cells; expected a smaller table",
                                 sheet->file, (size_t)2 * PCS_SHEET_CELLS_MAX);
        append(to, to->first + to->n + 1 == sheet->rows ? code : 0, offset);
    }
    return 0;
}

/* ---- cells ---- */

uint32_t pcs_sheet_code(const struct pcs_sheet *sheet, size_t row, int column)
{
    if (column < 0)
        return 0;
    const struct pcs_sheet_column *from = &sheet->columns[column];
    return row >= from->first && row - from->first < from->n ? from->cells[row - from->first] : 0;
}

static int decimals_of(uint32_t code)
{
    return code >> KIND_SHIFT >= WITH_POINT ? (int)((code & INDEX_MASK) >> DECIMALS_SHIFT) : -1;
}

int pcs_sheet_decimals(const struct pcs_sheet *sheet, size_t row, int column)
{
    return decimals_of(pcs_sheet_code(sheet, row, column));
}

static enum pcs_mark_reading reading_of(const struct pcs_sheet_column *column, uint32_t code)
{
    return pcs_cell_is_ambiguous(code & DIGITS_MASK, decimals_of(code))
               ? column->readings[code >> KIND_SHIFT == WITH_COMMA]
               : PCS_READ_DECIMAL;
}

double pcs_sheet_number(const struct pcs_sheet *sheet, size_t row, int column)
{
    const uint32_t code = pcs_sheet_code(sheet, row, column);

    if (code >> DECIMALS_SHIFT == (uint32_t)WITH_POINT << (KIND_SHIFT - DECIMALS_SHIFT))
        return code & DIGITS_MASK; /* the fast path for ranks and steps */
    if (code >> KIND_SHIFT == TEXT)
        return NAN;
    if (code >> KIND_SHIFT == LONG_NUMBER)
        return sheet->long_numbers[code & INDEX_MASK];
    if (decimals_of(code) == 0 || reading_of(&sheet->columns[column], code) == PCS_READ_THOUSANDS)
        return code & DIGITS_MASK;
    return pcs_cell_value(code & DIGITS_MASK, decimals_of(code));
}

/* @return NULL for a number */
static const char *find_text(const struct pcs_sheet *sheet, size_t row, int column)
{
    const uint32_t code = pcs_sheet_code(sheet, row, column);

    if (code == 0)
        return "";
    return code >> KIND_SHIFT == TEXT ? pcs_dictionary_key(&sheet->texts, (int)code - 1) : NULL;
}

const char *pcs_sheet_text(const struct pcs_sheet *sheet, size_t row, int column,
                           struct pcs_cell_text *room)
{
    const char *text = find_text(sheet, row, column);

    if (text)
        return text;
    snprintf(room->text, sizeof room->text, "%.15g", pcs_sheet_number(sheet, row, column));
    return room->text;
}

bool pcs_sheet_is_missing(const struct pcs_sheet *sheet, size_t row, int column)
{
    const char *text = find_text(sheet, row, column);

    return text && pcs_cell_is_missing(text);
}

bool pcs_sheet_is_summary(const struct pcs_sheet *sheet, size_t row, int column)
{
    const char *text = find_text(sheet, row, column);

    return text && *text && !strpbrk(text, "0123456789") && pcs_cell_is_summary(text);
}

int pcs_sheet_read_number(const struct pcs_sheet *sheet, size_t row, int column, double *value)
{
    *value = pcs_sheet_number(sheet, row, column);
    if (*value >= 0)
        return 0;
    const char *text = find_text(sheet, row, column);
    if (!text)
        return pcs_sheet_refuse_cell(sheet, row, column, "expected a number that is not negative");
    const bool overflows = isinf(strtod(text, NULL)) && strpbrk(text, "0123456789");
    return pcs_sheet_refuse_cell(sheet, row, column, "expected a %snumber",
                                 overflows ? "smaller " : "");
}

/* ---- errors ---- */

int pcs_sheet_line(const struct pcs_sheet *sheet, size_t row)
{
    size_t i = sheet->lines_n - 1;

    while (sheet->lines[i].row > row)
        i--;
    return sheet->lines[i].line + (int)(row - sheet->lines[i].row);
}

static int offset_of(const struct pcs_sheet_column *column, size_t row)
{
    return row - column->first < column->offsets_n ? column->offsets[row - column->first] : 1;
}

int pcs_sheet_refuse_at(const struct pcs_sheet *sheet, int line, int offset, const char *format,
                        ...)
{
    const struct pcs_source source = {.name = sheet->file, .has_places = true};
    struct pcs_error what;
    va_list arguments;

    va_start(arguments, format);
    pcs_error_set_list(&what, format, arguments);
    va_end(arguments);
    return pcs_error_at(sheet->error, (struct pcs_place){&source, line, offset}, "%s", what.text);
}

int pcs_sheet_refuse_cell(const struct pcs_sheet *sheet, size_t row, int column, const char *format,
                          ...)
{
    struct pcs_cell_text room;
    const char *text = pcs_sheet_text(sheet, row, column, &room);
    struct pcs_error what;
    va_list arguments;

    va_start(arguments, format);
    pcs_error_set_list(&what, format, arguments);
    va_end(arguments);
    return pcs_sheet_refuse_at(
        sheet, pcs_sheet_line(sheet, row), offset_of(&sheet->columns[column], row), "%s is %s, %s",
        sheet->columns[column].name, *text ? pcs_quote(text).text : "empty", what.text);
}

int pcs_sheet_check_marks(const struct pcs_sheet *sheet, int column, const char *cure)
{
    const struct pcs_sheet_column *from = &sheet->columns[column];

    if (from->readings[PCS_MARK_POINT] != PCS_READ_UNDECIDED &&
        from->readings[PCS_MARK_COMMA] != PCS_READ_UNDECIDED)
        return 0;
    for (size_t row = 0; row < sheet->rows; row++) {
        const uint32_t code = pcs_sheet_code(sheet, row, column), digits = code & DIGITS_MASK;
        if (reading_of(from, code) == PCS_READ_UNDECIDED)
            return pcs_sheet_refuse_at(sheet, pcs_sheet_line(sheet, row), offset_of(from, row),
                                       "%s is \"%u%c%03u\", which can mean %g or %u; %s",
                                       from->name, digits / 1000,
                                       code >> KIND_SHIFT == WITH_COMMA ? ',' : '.', digits % 1000,
                                       digits / 1e3, digits, cure);
    }
    return 0;
}
