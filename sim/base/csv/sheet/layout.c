/*
 * Finds the separator and the header of a delimited file from its first lines.
 *
 * Each separator is tried. The best one yields the most numbers, with a bonus if it also yields a
 * header. The header is the line above the data with the most words over columns of numbers.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/cell.h"
#include "sim/base/csv/sheet/layout.h"
#include "sim/base/text/allocate.h"

/* Outweighs the doubling of numbers that comes from splitting at decimal commas. */
#define HEADER_BONUS 2.5
/* Only so many columns are examined. */
#define WIDTH 64
/* The line "0,1,2" is taken for a header only above at least this many rows. */
#define ROWS_FOR_NUMBERED 8

/* A line under one separator. The masks have a bit for each column. */
struct shape {
    int n, filled;
    uint64_t numbers, fractions, words;
    bool ascends;     /* its numbers could name ranks or steps */
    bool is_numbered; /* its numbers are 0, 1, 2, ... */
    bool has_name;    /* a word without digits comes before the first number */
    bool is_units, is_summary;
};

struct trial {
    const struct pcs_line *lines;
    int n;
    struct shape *shapes;
    struct pcs_fields fields;
    int width;                    /* of a typical row */
    uint64_t numeric, fractional; /* columns that mostly hold numbers, or always fractions */
};

static int count(uint64_t mask)
{
    return __builtin_popcountll(mask);
}

static bool is_unit(const char *text)
{
    char word[16];
    int exponent;

    text += *text == '(' || *text == '[';
    snprintf(word, sizeof word, "%.*s", (int)strcspn(text, ")]"), text);
    return pcs_cell_read_unit(word, &exponent);
}

static struct shape find_shape(const struct pcs_fields *fields)
{
    struct shape shape = {
        .n = fields->n, .filled = fields->filled, .ascends = true, .is_numbered = true};
    double previous = -1;
    bool has_long_word = false;

    for (int i = 0; i < fields->filled && i < WIDTH; i++) {
        const char *text = fields->texts[i];
        const uint64_t bit = (uint64_t)1 << i;
        struct pcs_cell_number number;
        if (pcs_cell_read_number(text, &number)) {
            shape.numbers |= bit;
            shape.fractions |= number.decimals > 0 ? bit : 0;
            shape.ascends &= number.value > previous && number.value == floor(number.value);
            shape.is_numbered &= number.value == previous + 1 && number.decimals == 0;
            previous = number.value;
        } else if (!pcs_cell_is_missing(text) && !pcs_cell_is_error(text)) {
            shape.is_summary |= !shape.words && !shape.numbers && pcs_cell_is_summary(text);
            shape.words |= bit;
            shape.has_name |= !shape.numbers && !strpbrk(text, "0123456789");
            shape.is_units |= is_unit(text);
            has_long_word |= !is_unit(text) && strlen(text) > 3 && !strpbrk(text, "/([") &&
                             strcmp(text, "count") != 0;
        }
    }
    shape.is_units = !shape.numbers && !has_long_word && (shape.is_units || !shape.words);
    return shape;
}

/* The later half of the lines with numbers shows what rows look like. */
static void find_typical_row(struct trial *trial)
{
    int votes[WIDTH] = {}, rows = 0, lead = 0;

    for (int i = 0; i < trial->n; i++)
        rows += trial->shapes[i].numbers != 0;
    trial->width = 0;
    trial->numeric = 0;
    trial->fractional = rows > ROWS_FOR_NUMBERED ? UINT64_MAX : 0;
    for (int i = trial->n, seen = 0; i-- > 0 && 2 * seen < rows + 2;) {
        const struct shape *shape = &trial->shapes[i];
        if (!shape->numbers || shape->is_summary)
            continue;
        seen++;
        trial->width = lead <= 1 ? shape->filled : trial->width;
        lead += shape->filled == trial->width ? 1 : -1;
        trial->fractional &= shape->fractions;
        trial->numeric |= shape->numbers;
        for (int column = 0; column < WIDTH; column++)
            votes[column] +=
                (int)(shape->numbers >> column & 1) - (int)(shape->words >> column & 1);
    }
    for (int column = 0; column < WIDTH; column++)
        trial->numeric &= ~((uint64_t)(votes[column] < 0) << column);
}

/* @return how many columns of numbers the line names; 0 if it cannot be a header */
static int count_names(const struct trial *trial, const struct shape *shape)
{
    const int words = count(shape->words & trial->numeric), numbers = count(shape->numbers);

    if (2 * shape->n <= trial->width)
        return 0;
    if (numbers == 0)
        return trial->width > 1 && count(shape->words) < 2 && (shape->words & 1) ? 0 : words;
    if (numbers < 2 || !shape->ascends)
        return 0;
    const bool has_index = !((shape->numbers | shape->words) & 1) && (trial->numeric & 1);
    if (shape->has_name &&
        (words > 0 || (!shape->fractions && (numbers > 2 || (trial->fractional & shape->numbers)))))
        return words + numbers;
    return shape->is_numbered && !shape->words && (has_index || trial->fractional || numbers > 3)
               ? numbers
               : 0;
}

static bool is_row(const struct trial *trial, const struct shape *shape)
{
    return 2 * count(shape->numbers & trial->numeric) > count(trial->numeric) ||
           (shape->numbers && !shape->has_name && (shape->n >= trial->width || !shape->words));
}

static int next_line(const struct trial *trial, int i)
{
    while (++i < trial->n && trial->lines[i].is_comment)
        continue;
    return i;
}

/* Without a header, only lines without numbers are titles: any other may be a damaged row. */
static int skip_titles(const struct trial *trial, int first)
{
    int i = first;

    while (i < trial->n && !trial->shapes[i].numbers)
        i = next_line(trial, i);
    return i < trial->n && trial->width > 1 ? i : first;
}

static struct pcs_sheet_layout find_header(const struct trial *trial, char separator)
{
    struct pcs_sheet_layout layout = {separator, separator, -1, -1, 0};
    const int first = next_line(trial, -1);
    int best = 1, i = first;

    for (; i < trial->n; i = next_line(trial, i)) {
        const struct shape *shape = &trial->shapes[i];
        const int names = count_names(trial, shape);
        const bool is_named = layout.header >= 0 && best >= count(trial->numeric) - 1;
        if (layout.header >= 0 && shape->is_units && i == layout.first_row) {
            layout.units = shape->words || shape->n > 1 ? i : -1;
            layout.first_row = layout.units < 0 ? i : i + 1;
        } else if (names >= best && !(is_named && shape->numbers) &&
                   (trial->width > 1 || shape->has_name || !strchr(trial->lines[i].text, ' '))) {
            layout = (struct pcs_sheet_layout){separator, separator, i, -1, next_line(trial, i)};
            best = names;
        } else if (is_row(trial, shape) || (!shape->words && shape->n >= trial->width)) {
            break;
        }
    }
    if (layout.header < 0)
        layout.first_row = skip_titles(trial, first);
    if (!trial->numeric && first < trial->n &&
        count(trial->shapes[first].words) == trial->shapes[first].n) /* only names */
        layout = (struct pcs_sheet_layout){separator, separator, first, -1, first + 1};
    return layout;
}

/* @return the score */
static double try_separator(struct trial *trial, char separator, struct pcs_sheet_layout *layout)
{
    double score = 0;

    for (int i = 0; i < trial->n; i++) {
        if (trial->lines[i].is_comment)
            continue;
        pcs_fields_split(&trial->fields, trial->lines[i].text, separator);
        trial->shapes[i] = find_shape(&trial->fields);
    }
    find_typical_row(trial);
    *layout = find_header(trial, separator);
    for (int i = 0; i < trial->n; i++) {
        const struct shape *shape = &trial->shapes[i];
        if (shape->n > 1 || separator == PCS_NO_SEPARATOR)
            score +=
                (i >= layout->first_row ? count(shape->numbers) : 0) + (shape->n > 1 ? 1e-3 : 1e-6);
    }
    const int names = layout->header >= 0 ? trial->shapes[layout->header].n : -1;
    if (names >= trial->width && (separator != ' ' || names <= trial->width + 1))
        return HEADER_BONUS * score;
    return separator == ' ' || separator == ':' ? 0.9 * score
                                                : score; /* these also occur in text */
}

/* The last comment above the rows is a header if it has a name for each column. */
static void find_commented_header(struct trial *trial, struct pcs_sheet_layout *layout)
{
    const char separators[] = {layout->separator, ',', ' '};
    const int i = layout->first_row - 1;

    if (layout->header >= 0 || i < 0 || i + 1 >= trial->n || !trial->lines[i].is_comment)
        return;
    pcs_fields_split(&trial->fields, trial->lines[i + 1].text, layout->separator);
    const int width = trial->fields.filled;
    for (size_t s = 0; s < sizeof separators && layout->header < 0; s++) {
        pcs_fields_split(&trial->fields, trial->lines[i].text, separators[s]);
        if (trial->fields.filled == width && !trial->fields.open_quote) {
            layout->header = i;
            layout->header_separator = separators[s];
        }
    }
}

static bool occurs(const struct pcs_line *lines, int n, char separator)
{
    for (int i = 0; i < n; i++) {
        if (strchr(lines[i].text, separator))
            return true;
    }
    return separator == PCS_NO_SEPARATOR;
}

struct pcs_sheet_layout pcs_sheet_find_layout(const struct pcs_line *lines, int n)
{
    static const char separators[] = {'\t', ';', '|', ',', PCS_NO_SEPARATOR, ' ', ':', '~', '^'};
    struct trial trial = {.lines = lines, .n = n, .shapes = PCS_NEW(struct shape, n + 1)};
    struct pcs_sheet_layout layout = {};
    double best = -1;

    for (size_t i = 0; i < sizeof separators; i++) {
        struct pcs_sheet_layout candidate;
        if (!occurs(lines, n, separators[i]))
            continue;
        const double score = try_separator(&trial, separators[i], &candidate);
        if (score > best + (best >= 1 ? 0.05 * best : 0)) {
            best = score;
            layout = candidate;
        }
    }
    find_commented_header(&trial, &layout);
    free(trial.shapes);
    pcs_fields_fini(&trial.fields);
    return layout;
}
