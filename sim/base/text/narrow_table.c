/*
 * These steps are taken in turn, until the table fits:
 *
 * 1. Headings take several lines.
 * 2. The table's `title_columns` become titles above their rows, unless no rows would share a
 *    title, and it is enough that the columns move closer.
 * 3. Long cells take several lines, and the columns move closer if that is enough.
 * 4. All labels become titles, unless they are short.
 * 5. The figures are divided among several tables, each of which repeats the labels.
 */
#include "sim/base/text/narrow_table.h"

#include <libsmartcols.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/text/wrap.h"

#define HEADINGS (-1) /* in the place of a row */
#define INDENT 2
#define WHOLE_CELL_MAX 20 /* Cells up to this width are never broken. */

struct column {
    int width;
    int unbroken, least; /**< its width after steps 1 and 3 */
    bool is_title, is_hidden;
    const char *rest; /**< of the cell that is being printed */
};

struct layout {
    const struct pcs_text_table *table;
    struct column *columns;
    int columns_n, rows_n, width, gap;
    int margin; /**< Rows are indented if they have titles. */
};

static const char *text_at(const struct layout *layout, int row, int column)
{
    if (row == HEADINGS)
        return layout->table->headings[column];
    struct libscols_line *line = scols_table_get_line(layout->table->rows, (size_t)row);
    const char *text = scols_cell_get_data(scols_line_get_cell(line, (size_t)column));
    return text ? text : "";
}

/** A list breaks after a comma, so that a value keeps its unit. */
static const char *end_of_line(const char *text, int width)
{
    const char *end =
        pcs_wrap_find_break(text, text + strlen(text), (struct pcs_wrap){.width = width});

    for (const char *c = end; *end && c > text; c--) {
        if (c[-1] == ',' && *c == ' ')
            return c;
    }
    return end;
}

static int widest_word(const char *text)
{
    int widest = 0;

    for (const char *end; *text; text = end + strspn(end, " ")) {
        end = end_of_line(text, 0);
        widest = MAX(widest, pcs_text_width(text, end));
    }
    return widest;
}

static struct column measure(const struct layout *layout, int c)
{
    const char *heading = text_at(layout, HEADINGS, c);
    struct column column = {.unbroken = widest_word(heading), .least = widest_word(heading)};

    for (int row = 0; row < layout->rows_n; row++) {
        const char *text = text_at(layout, row, c);
        const int width = pcs_text_width(text, text + strlen(text));
        const int broken = MAX(widest_word(text) + INDENT, WHOLE_CELL_MAX);
        column.unbroken = MAX(column.unbroken, width);
        column.least = MAX(column.least, MIN(width, broken));
    }
    column.width = MAX(column.unbroken, pcs_text_width(heading, heading + strlen(heading)));
    return column;
}

static bool is_shown(const struct column *column)
{
    return !column->is_title && !column->is_hidden;
}

/** @return the width of the shown columns among the first @p n */
static int width_of(const struct layout *layout, int n)
{
    int width = layout->margin - layout->gap;

    for (int c = 0; c < n; c++)
        width += is_shown(&layout->columns[c]) ? layout->gap + layout->columns[c].width : 0;
    return width;
}

/** Narrow the columns that can spare most. @return whether the table fits */
static bool shrink(struct layout *layout, bool breaks_cells)
{
    for (int c = layout->table->left_n; c < layout->columns_n; c++)
        layout->columns[c].width = layout->columns[c].unbroken;
    while (width_of(layout, layout->columns_n) > layout->width) {
        struct column *found = NULL;
        int most = 0;
        for (struct column *c = layout->columns; c < layout->columns + layout->columns_n; c++) {
            const int spare = c->width - (breaks_cells ? c->least : c->unbroken);
            if (is_shown(c) && spare > most) {
                found = c;
                most = spare;
            }
        }
        if (!found)
            return false;
        found->width--;
    }
    return true;
}

static void make_titles(struct layout *layout, unsigned columns)
{
    for (int c = 0; c < layout->table->left_n; c++)
        layout->columns[c].is_title = columns >> c & 1;
    layout->margin = columns ? INDENT : 0;
}

/** @return whether the table fits with single blanks; otherwise it keeps its spacing */
static bool tighten(struct layout *layout)
{
    struct layout tight = *layout;

    tight.gap = 1;
    tight.margin = MIN(layout->margin, 1);
    if (width_of(&tight, tight.columns_n) > tight.width)
        return false;
    *layout = tight;
    return true;
}

/** Rows share a title only if other labels tell them apart. */
static bool needs_title(const struct layout *layout, int row)
{
    bool has_label = false;

    for (int c = 0; row > 0 && c < layout->table->left_n; c++) {
        if (!layout->columns[c].is_title)
            has_label = true;
        else if (strcmp(text_at(layout, row, c), text_at(layout, row - 1, c)) != 0)
            return true;
    }
    return !has_label;
}

static void fit(struct layout *layout)
{
    if (shrink(layout, false))
        return;
    struct layout tight = *layout;
    const bool fits_tightly = tighten(&tight);
    bool shares_title = false;
    make_titles(layout, layout->table->title_columns);
    for (int row = 1; row < layout->rows_n; row++)
        shares_title |= !needs_title(layout, row);
    if (fits_tightly && !shares_title) {
        make_titles(layout, 0);
        *layout = tight;
        return;
    }
    if (shrink(layout, true) || tighten(layout) ||
        width_of(layout, layout->table->left_n) < layout->width / 4)
        return;
    make_titles(layout, ~0U);
    if (!shrink(layout, true))
        tighten(layout);
}

const char *pcs_list_rest(const char *list)
{
    list += strcspn(list, ",");
    return list + strspn(list, ", ");
}

static int count_items(const char *list)
{
    int n = 0;

    for (; *list; list = pcs_list_rest(list))
        n++;
    return n;
}

/** The lists "preset, taper, ranks" and "cray-xc, -, 8" give "preset = cray-xc, ranks = 8". */
static void add_to_title(const char *names, const char *values, struct pcs_string *title)
{
    if (!*names) {
        pcs_string_add(title, "%s%s", pcs_string_separator(title, ", "), values);
        return;
    }
    if (count_items(names) != count_items(values)) { /* A value contains commas. */
        pcs_string_add(title, "%s%s = %s", pcs_string_separator(title, ", "), names, values);
        return;
    }
    for (const char *name = names; *name; name = pcs_list_rest(name)) {
        const int length = (int)strcspn(values, ",");
        if (length != 1 || *values != '-')
            pcs_string_add(title, "%s%.*s = %.*s", pcs_string_separator(title, ", "),
                           (int)strcspn(name, ","), name, length, values);
        values = pcs_list_rest(values);
    }
    if (title->length == 0)
        pcs_string_add(title, "%s not set", names);
}

static void print_title(const struct layout *layout, int row, FILE *out)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string title = {};

    for (int c = 0; c < layout->table->left_n; c++) {
        if (layout->columns[c].is_title)
            add_to_title(text_at(layout, HEADINGS, c), text_at(layout, row, c), &title);
    }
    pcs_wrap_paragraph(pcs_string_text(&title), (struct pcs_wrap){.width = layout->width}, out);
}

static int count_lines(const char *text, int width)
{
    int lines = 0;

    for (; *text; lines++) {
        text = end_of_line(text, width);
        text += strspn(text, " ");
    }
    return lines;
}

/** Print the next line of each cell that has at least @p lines_min left. */
static void print_line(struct layout *layout, int lines_min, int indent, FILE *out)
{
    int printed = 0;

    for (int c = 0; c < layout->columns_n; c++) {
        struct column *column = &layout->columns[c];
        if (count_lines(column->rest, column->width) < lines_min)
            continue;
        const char *end = end_of_line(column->rest, column->width - indent);
        const int width = pcs_text_width(column->rest, end);
        const int start =
            width_of(layout, c + 1) - (c < layout->table->left_n ? column->width - indent : width);
        fprintf(out, "%*s", start - printed, "");
        pcs_text_print(column->rest, end, out);
        printed = start + width;
        column->rest = end + strspn(end, " ");
    }
    fputc('\n', out);
}

/** The headings end on one line, whereas the cells of a row start on one. */
static void print_row(struct layout *layout, int row, FILE *out)
{
    for (int c = 0; c < layout->columns_n; c++)
        layout->columns[c].rest = is_shown(&layout->columns[c]) ? text_at(layout, row, c) : "";
    for (int indent = 0;; indent = row == HEADINGS ? 0 : INDENT) {
        int lines = 0;
        for (int c = 0; c < layout->columns_n; c++)
            lines = MAX(lines, count_lines(layout->columns[c].rest, layout->columns[c].width));
        if (lines == 0)
            return;
        print_line(layout, row == HEADINGS ? lines : 1, indent, out);
    }
}

/** Show as many figures from @p first on as fit, and at least one. @return the next column */
static int select_figures(struct layout *layout, int first)
{
    int end = first + 1;

    for (int c = layout->table->left_n; c < layout->columns_n; c++)
        layout->columns[c].is_hidden = c < first;
    while (end < layout->columns_n && width_of(layout, end + 1) <= layout->width)
        end++;
    for (int c = end; c < layout->columns_n; c++)
        layout->columns[c].is_hidden = true;
    return end;
}

void pcs_narrow_table_print(const struct pcs_text_table *table, int width, FILE *out)
{
    struct layout layout = {.table = table,
                            .columns = PCS_NEW(struct column, table->columns_n),
                            .columns_n = table->columns_n,
                            .rows_n = (int)scols_table_get_nlines(table->rows),
                            .width = width,
                            .gap = table->is_spaced ? 2 : 1};
    int first = table->left_n;

    for (int c = 0; c < layout.columns_n; c++)
        layout.columns[c] = measure(&layout, c);
    fit(&layout);
    do {
        fputs(first > table->left_n ? "\n" : "", out);
        first = select_figures(&layout, first);
        for (int row = HEADINGS; row < layout.rows_n; row++) {
            if (row != HEADINGS && needs_title(&layout, row))
                print_title(&layout, row, out);
            print_row(&layout, row, out);
        }
    } while (first < layout.columns_n);
    free(layout.columns);
}
