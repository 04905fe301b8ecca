/*
 * gnuplot substitutes macros (@) and commands (backquotes) before it parses a line, and mixed
 * quotes can confuse it about what is inside a string. These characters are therefore written as
 * octal escapes, which are resolved afterwards.
 */
#include "analysis/charts/gnuplot_text.h"

#include <string.h>

#include "sim/base/text/utf8.h"

/** @param doubled  the characters that stand for themselves only when written twice */
static void put_quoted(const char *text, const char *doubled, FILE *out)
{
    fputc('"', out);
    while (*text) {
        const int length = pcs_utf8_length(text);
        if (strchr("@`\\", *text))
            fprintf(out, "\\%o", (unsigned)*text);
        else if (*text == '"')
            fputs("\\\"", out);
        else if (length == 0 || (unsigned char)*text < 0x20 || *text == 0x7f)
            fputc('?', out);
        else
            fwrite(text, 1, (size_t)length, out);
        if (strchr(doubled, *text))
            fputc(*text, out);
        text += length ? length : 1;
    }
    fputc('"', out);
}

void pcs_gnuplot_string(const char *text, FILE *out)
{
    put_quoted(text, "", out);
}

void pcs_gnuplot_tic_label(const char *text, FILE *out)
{
    put_quoted(text, "%", out);
}
