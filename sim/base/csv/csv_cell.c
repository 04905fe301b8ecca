#include "sim/base/csv/csv_cell.h"

#include <stdlib.h>
#include <string.h>

static bool is_number(const char *text)
{
    char *end;

    (void)strtod(text, &end);
    return end > text && !*end && !text[strspn(text, "0123456789+-.eE")];
}

/* A text that already looks protected is protected again, so that reading it back is exact. */
static bool needs_apostrophe(const char *text)
{
    text += strspn(text, "' \t\r\n");
    return *text && strchr("=+-@", *text) && !is_number(text);
}

/* Readers strip blanks, skip lines that start with #, and may split at semicolons or tabs. */
static bool needs_quotes(const char *text)
{
    return strpbrk(text, ",;\"\t\r\n") || *text == '#' || *text == ' ' ||
           (*text && text[strlen(text) - 1] == ' ');
}

static void put_cell(const char *text, bool has_apostrophe, FILE *out)
{
    const bool is_quoted = needs_quotes(text);

    if (is_quoted)
        fputc('"', out);
    if (has_apostrophe)
        fputc('\'', out);
    for (; *text; text++) {
        if (*text == '"')
            fputc('"', out);
        fputc(*text, out);
    }
    if (is_quoted)
        fputc('"', out);
}

void pcs_csv_cell_write(const char *text, FILE *out)
{
    put_cell(text, needs_apostrophe(text), out);
}

void pcs_csv_cell_copy(const char *field, FILE *out)
{
    put_cell(field, false, out);
}

const char *pcs_csv_cell_text(const char *field)
{
    return *field == '\'' && needs_apostrophe(field) ? field + 1 : field;
}
