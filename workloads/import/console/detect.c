/*
 * Tells console output from a table, by counting the lines of each kind. Both may have messages
 * between their lines, and a table may have labelled numbers in its titles or in a column of notes.
 */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/cell.h"
#include "workloads/import/console/labels.h"
#include "workloads/import/internal.h"

/* A file is a table if so many of its first lines are rows. */
#define FIRST_LINES 12
#define FIRST_ROWS 8
/* So many more lines with times than rows settle the question. */
#define CLEAR_LEAD 32
/* So few lines with times may be the titles or the header of a table. */
#define TITLES_MAX 2
#define LINE_SIZE 1024
#define HEADER_WORDS " rank worker gpu step iter iteration time duration seconds ms value "

struct census {
    struct pcs_vocabulary vocabulary;
    struct pcs_labelled_line line;
    int lines, rows, timed;
    int header_line;   /* the last one that may name the columns of a table */
    bool has_table;    /* a row has directly followed such a line */
    int header_fields; /* of the last line that may name columns between blanks, or 0 */
};

static int count_numbers(const char *text, const char *separators)
{
    int n = 0;

    while (*(text += strspn(text, " \"")) && n < 2) {
        const size_t length = strcspn(text, separators);
        struct pcs_cell_number number;
        char cell[PCS_VALUE_SIZE] = "";
        memcpy(cell, text, length < sizeof cell ? length : 0);
        for (size_t i = strlen(cell); i > 0 && (cell[i - 1] == ' ' || cell[i - 1] == '"'); i--)
            cell[i - 1] = '\0';
        n += pcs_cell_read_number(cell, &number);
        text += length + (text[length] != '\0');
    }
    return n;
}

/* Messages have brackets, or two words in a row. */
static bool is_prose(const char *text)
{
    int words = 0;

    for (const char *c = text; *c && words < 2; c += strspn(c, " ")) {
        const char *start = c;
        while (isalpha((unsigned char)*c))
            c++;
        words = c > start && (!*c || *c == ' ' || *c == ':') ? words + 1 : 0;
        c += strcspn(c, " ");
    }
    return words == 2 || strchr(text, '[');
}

static int count_fields(const char *text)
{
    int n = 0;

    for (; *(text = pcs_skip_blanks(text)); n++)
        text += strcspn(text, " \t");
    return n;
}

/* In a table, "3 forward 0.41" is a row, so a label needs a sign or a labelled key beside it. */
static void count_labelled_line(struct census *census, const char *text)
{
    const struct pcs_labelled_line *line = &census->line;
    bool has_time = false, has_step = false, has_key = false;

    for (int i = 0; i < line->n; i++) {
        const struct pcs_console_label *label =
            &census->vocabulary.labels[line->values[i].phrase.label];
        has_time |= label->is_time;
        has_step |= label->role == PCS_LOG_STEP && line->values[i].offset > 1 &&
                    !isalnum((unsigned char)text[line->values[i].offset - 2]);
        has_key |= label->is_key && (i > 0 || !isalpha((unsigned char)*text) || strchr(text, ':'));
    }
    const bool has_labels = has_step ? line->n > 1 : line->has_sign && line->unlabelled < 2;
    if (has_labels)
        census->timed += has_time;
    else if (!strpbrk(text, "0123456789") && pcs_log_has_word(text, HEADER_WORDS))
        census->header_fields = count_fields(text);
    else if (census->header_fields > 1 && count_fields(text) == census->header_fields)
        census->rows++;
    else if (has_time && line->unlabelled == 0 && (has_key || is_prose(text)))
        census->timed++;
    else if (!is_prose(text))
        census->rows += count_numbers(text, ",;\t|:~^ ") > 0;
}

static void count_line(struct census *census, const char *text)
{
    census->lines++;
    if (count_numbers(text, ",;\t|") == 2) {
        census->has_table |= census->header_line > 0 && census->header_line + 1 == census->lines;
        census->rows++;
        return;
    }
    if (census->lines <= FIRST_LINES && !strpbrk(text, "0123456789") && strpbrk(text, ",;\t|") &&
        pcs_log_has_word(text, HEADER_WORDS))
        census->header_line = census->lines;
    if (!strpbrk(text, " \t=") && !(strchr(text, ':') && strpbrk(text, ",;|"))) {
        census->rows += count_numbers(text, ",;|:~^") > 0;
        return;
    }
    pcs_labelled_line_read(&census->line, &census->vocabulary, text);
    count_labelled_line(census, text);
}

static bool is_table(const struct census *census)
{
    return census->rows >= FIRST_ROWS && (census->lines <= FIRST_LINES || census->has_table);
}

enum pcs_console_verdict pcs_console_detect(const char *text, size_t length, bool is_whole,
                                            const char *column)
{
    struct census census = {.vocabulary.column = column};

    for (const char *end = text + length; text < end;) {
        const size_t n = strcspn(text, "\r\n");
        const size_t kept = n < LINE_SIZE ? n : LINE_SIZE;
        char line[LINE_SIZE + 1];
        memcpy(line, text, kept);
        line[kept] = '\0';
        text += n + 1;
        pcs_console_clean(line);
        if (*line && *line != '#')
            count_line(&census, line);
        if (is_table(&census) || (!census.has_table && census.timed > census.rows + CLEAR_LEAD))
            break;
    }
    pcs_vocabulary_fini(&census.vocabulary);
    free(census.line.values);
    if (is_table(&census))
        return PCS_CONSOLE_TABLE;
    if (census.timed > census.rows && census.timed <= TITLES_MAX && !is_whole)
        return PCS_CONSOLE_UNDECIDED;
    if (census.timed > census.rows &&
        (census.timed > TITLES_MAX || 2 * census.timed >= census.lines))
        return PCS_CONSOLE_YES;
    return 2 * census.rows < census.lines && census.lines > FIRST_LINES ? PCS_CONSOLE_UNDECIDED
                                                                        : PCS_CONSOLE_NO;
}
