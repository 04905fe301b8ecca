#include "sim/base/text/markup.h"

#include <ctype.h>
#include <limits.h>
#include <string.h>

static void put_character(char c, FILE *out)
{
    fputc((unsigned char)c < ' ' || c == '\x7f' ? ' ' : c, out);
}

/* An underscore inside a word, as in max_staleness, has no meaning. */
void pcs_markdown_put_text(const char *text, FILE *out)
{
    for (const char *c = text; *c; c++) {
        const bool is_inside_word =
            c > text && isalnum((unsigned char)c[-1]) && isalnum((unsigned char)c[1]);
        if (strchr("\\`*[]<>|&~$", *c) || (*c == '_' && !is_inside_word))
            fputc('\\', out);
        put_character(*c, out);
    }
}

/* Without braces, the end of the row above would take a leading bracket or star as its own. */
void pcs_latex_put_text(const char *text, FILE *out)
{
    static const char *const commands[UCHAR_MAX + 1] = {
        ['\\'] = "textbackslash", ['~'] = "textasciitilde",  ['^'] = "textasciicircum",
        ['<'] = "textless",       ['>'] = "textgreater",     ['|'] = "textbar",
        ['`'] = "textasciigrave", ['"'] = "texttt{\\char34}"};

    fputs(*text == '[' || *text == '*' ? "{}" : "", out);
    for (const char *c = text; *c; c++) {
        if (commands[(unsigned char)*c]) {
            fprintf(out, "\\%s{}", commands[(unsigned char)*c]);
            continue;
        }
        fputs(strchr("_%&#${}", *c) ? "\\" : "", out);
        put_character(*c, out);
        fputs(strchr("-',", *c) && c[1] == *c ? "{}" : "", out); /* A pair is a ligature. */
    }
}

void pcs_latex_put_comment(const char *text, FILE *out)
{
    fputs("% ", out);
    for (const char *c = text; *c; c++) {
        put_character(*c, out);
        fputs(*c == '^' ? " " : "", out); /* TeX reads ^^M as the end of a line. */
    }
    fputc('\n', out);
}
