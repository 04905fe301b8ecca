#include "analysis/html/page.h"

#include <ctype.h>
#include <math.h>
#include <stdarg.h>
#include <string.h>

#include "sim/base/text/growing_string.h"
#include "sim/base/text/utf8.h"

/* The same on all pages: style and script. */
static const unsigned char head[] = {
#include "head.inc"
};

/* ---- texts -------------------------------------------------------------------------------- */

bool pcs_page_is_before_unit(const char *text, const char *space)
{
    static const char *const units[] = {"%",  "s",  "ms",  "us",  "ns",  "B",
                                        "MB", "GB", "KiB", "MiB", "GiB", "TiB"};
    const size_t length = strcspn(space + 1, " .,;:)/");

    if (*space != ' ' || space == text || !isdigit((unsigned char)space[-1]))
        return false;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (strlen(units[i]) == length && strncmp(space + 1, units[i], length) == 0)
            return true;
    }
    return false;
}

static void put_text(FILE *out, const char *text, size_t size)
{
    for (const char *c = text; c < text + size;) {
        const int length = pcs_utf8_length(c);

        if (length == 0 || (unsigned char)*c < 0x20 || *c == 0x7f)
            fputs("\xef\xbf\xbd", out); /* U+FFFD stands for what is no text */
        else if (strchr("&<>\"'", *c))
            fprintf(out, "&#%d;", *c);
        else if (pcs_page_is_before_unit(text, c))
            fputs("&nbsp;", out);
        else
            fwrite(c, 1, (size_t)length, out);
        c += length > 0 ? length : 1;
    }
}

void pcs_page_text(FILE *out, const char *text)
{
    put_text(out, text, strlen(text));
}

__attribute__((format(printf, 3, 0))) static void put_element(FILE *out, const char *tag,
                                                              const char *format, va_list arguments)
{
    struct pcs_string text = {0};

    pcs_string_add_list(&text, format, arguments);
    fprintf(out, "<%s>", tag);
    pcs_page_text(out, pcs_string_text(&text));
    fprintf(out, "</%.*s>\n", (int)strcspn(tag, " "), tag);
    pcs_string_fini(&text);
}

void pcs_page_element(FILE *out, const char *tag, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    put_element(out, tag, format, arguments);
    va_end(arguments);
}

/* ---- the page ----------------------------------------------------------------------------- */

void pcs_page_begin(FILE *out, const struct pcs_page_answer *answer)
{
    const char *headline = answer->headline, *emphasis = strstr(headline, answer->emphasis);
    const size_t length = emphasis ? strlen(answer->emphasis) : 0;
    const size_t before = length ? (size_t)(emphasis - headline) : 0;

    fputs("<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n", out);
    pcs_page_element(out, "title", "%s", headline);
    fwrite(head, 1, sizeof head, out);
    fputs("<main>\n", out);
    pcs_page_element(out, "p class=\"subject\"", "%s", answer->subject);
    fputs("<h1>", out);
    put_text(out, headline, before);
    fputs("<em>", out);
    put_text(out, headline + before, length);
    fputs("</em>", out);
    pcs_page_text(out, headline + before + length);
    fputs(".\n", out);
    pcs_page_element(out, "span", "%s", answer->price);
    fputs("</h1>\n", out);
    pcs_page_caveats(out, answer->caveats);
    pcs_page_element(out, "p class=\"certainty\"", "%s", answer->certainty);
}

void pcs_page_caveats(FILE *out, char **caveats)
{
    for (; caveats && *caveats; caveats++)
        pcs_page_element(out, "p class=\"warning\"", "%s", *caveats);
}

void pcs_page_end(FILE *out)
{
    fputs("</main>\n</html>\n", out);
}

void pcs_page_fold(FILE *out, const char *heading)
{
    fputs("<details>\n", out);
    pcs_page_element(out, "summary", "%s", heading);
}

/* ---- tables ------------------------------------------------------------------------------- */

void pcs_page_table(FILE *out, const char *style, const char *caption)
{
    /* what can be scrolled can be reached by keys */
    fprintf(out, "<div class=\"scroll\"%s>\n<table class=\"%s\">\n",
            strstr(style, "full") == style
                ? " tabindex=\"0\" role=\"region\" aria-label=\"Figures\""
                : "",
            style);
    pcs_page_element(out, "caption", "%s", caption);
    fputs("<thead><tr>\n", out);
}

void pcs_page_row(FILE *out, bool is_chosen, const char *name)
{
    fputs(is_chosen ? "<tr class=\"chosen\">\n" : "<tr>\n", out);
    pcs_page_element(out, "th scope=\"row\"", "%s", name);
}

void pcs_page_bar(FILE *out, const char *colour, const struct pcs_estimate *value, double longest,
                  const char *text)
{
    const double low = isnan(value->low) ? value->mean : value->low;
    const double high = isnan(value->high) ? value->mean : value->high;

    fprintf(out,
            "<td class=\"bar\"><div style=\"--low:%.3f; --high:%.3f\"><i class=\"%s\"></i>"
            "<i class=\"%s light\"></i>",
            fmax(0, low / longest), fmax(0, high / longest), colour, colour);
    pcs_page_element(out, "b", "%s", text);
    fputs("</div></td>\n", out);
}

/* ---- drawings ----------------------------------------------------------------------------- */

void pcs_drawing_begin(FILE *out, bool is_narrow, int height, const char *label)
{
    const int width = is_narrow ? PCS_DRAWING_NARROW : PCS_DRAWING_WIDE;

    fprintf(out, "<svg class=\"%s\" viewBox=\"0 0 %d %d\" width=\"%d\" role=\"img\" aria-label=\"",
            is_narrow ? "narrow" : "wide", width, height, width);
    pcs_page_text(out, label);
    fputs("\">\n", out);
}

void pcs_drawing_text(FILE *out, double x, double y, const char *style, const char *format, ...)
{
    char tag[128];
    va_list arguments;

    snprintf(tag, sizeof tag, "text x=\"%.0f\" y=\"%.0f\" class=\"%s\"", x, y, style);
    va_start(arguments, format);
    put_element(out, tag, format, arguments);
    va_end(arguments);
}
