/*
 * Tells console output from a table, by counting the lines of each kind. Both may have messages
 * between their lines, and a table may have labelled numbers in its titles or in a column of notes.
 */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/text/sheet/cell.h"
#include "workloads/import/console/console.h"
#include "workloads/import/console/labels.h"

/* A file is a table if so many of its first lines are rows. */
#define FIRST_LINES 12
#define FIRST_ROWS 8
/* So many more lines with times than rows settle the question. */
#define CLEAR_LEAD 32
#define LINE_SIZE 1024

struct census {
    struct pcs_vocabulary vocabulary;
    struct pcs_labelled_line line;
    int lines, rows, timed;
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

/* In a table, "3 forward 0.41" is a row, so a label needs a sign or a labelled key beside it. */
static void count_line(struct census *census, const char *text)
{
    const struct pcs_labelled_line *line = &census->line;
    bool has_time = false, has_step = false, has_key = false;

    census->lines++;
    if (count_numbers(text, ",;\t|") == 2) {
        census->rows++;
        return;
    }
    if (!strpbrk(text, " \t=") && !(strchr(text, ':') && strpbrk(text, ",;|"))) {
        census->rows += count_numbers(text, ",;|:~^") > 0;
        return;
    }
    if (!pcs_labelled_line_read(&census->line, &census->vocabulary, text))
        return;
    for (int i = 0; i < line->n; i++) {
        const struct pcs_label *label = &census->vocabulary.labels[line->values[i].phrase.label];
        const bool is_apart = i > 0 || !isalpha((unsigned char)*text) || strchr(text, ':');
        has_time |= label->is_time;
        has_step |= label->role == PCS_LOG_STEP && line->values[i].offset > 1 &&
                    !isalnum((unsigned char)text[line->values[i].offset - 2]);
        has_key |= label->is_key && is_apart;
    }
    if (has_time && (line->has_sign || has_step || has_key || is_prose(text)))
        census->timed++;
    else if (!line->has_sign && !(has_step && line->n > 1) && !is_prose(text))
        census->rows += count_numbers(text, ",;\t|:~^ ") > 0;
}

enum pcs_console_verdict pcs_console_detect(const char *text, size_t length, const char *column)
{
    struct census census = {.vocabulary.column = column};

    for (const char *end = text + length; text < end;) {
        const size_t n = strcspn(text, "\r\n");
        char line[LINE_SIZE];
        snprintf(line, sizeof line, "%.*s", (int)(n < sizeof line ? n : sizeof line), text);
        text += n + 1;
        pcs_console_clean(line);
        if (*line && *line != '#')
            count_line(&census, line);
        if ((census.lines <= FIRST_LINES && census.rows == FIRST_ROWS) ||
            census.timed > census.rows + CLEAR_LEAD)
            break;
    }
    pcs_vocabulary_fini(&census.vocabulary);
    free(census.line.values);
    if (census.timed > census.rows && (census.timed > 2 || 2 * census.timed >= census.lines))
        return PCS_CONSOLE_YES;
    return 2 * census.rows < census.lines && census.lines > FIRST_LINES ? PCS_CONSOLE_UNDECIDED
                                                                        : PCS_CONSOLE_NO;
}
