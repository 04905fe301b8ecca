#include "analysis/html/labels.h"

#include <math.h>
#include <string.h>

#include "analysis/html/page.h"
#include "sim/base/text/utf8.h"

#define ELLIPSIS "\xe2\x80\xa6"
#define ELLIPSIS_BYTES (sizeof ELLIPSIS - 1)
#define DIGITS "0123456789"
#define BOLD_FACTOR 1.15
#define ROW_GAP 6
/* No drawing has room for a longer label. */
#define FITTED_BYTES_MAX 120

/* A byte that is no UTF-8 is shown as one replacement character. */
static size_t character_length(const char *text)
{
    const int length = pcs_utf8_length(text);

    return length > 0 ? (size_t)length : 1;
}

/* @return an upper bound, in units of the font's size */
static double character_width(const char *text)
{
    const unsigned char c = (unsigned char)*text;

    if (c >= 0xf0) /* emoji */
        return 1.3;
    if (c < ' ' || c >= 0x7f)
        return 1.1;
    if (strchr("mwMW%@", c))
        return 1;
    if (strchr(" .,:;'ijlI|/", c))
        return 0.34;
    if (strchr("frt()[]-!", c))
        return 0.42;
    return (c >= 'A' && c <= 'Z') || strchr("+<=>#&^~", c) ? 0.84 : 0.64;
}

/* These are the sizes of head.html. */
static double font_size(const char *style)
{
    const double size = strstr(style, "small") ? 13 : strncmp(style, "in", 2) == 0 ? 12 : 14;

    return strstr(style, "strong") ? BOLD_FACTOR * size : size;
}

double pcs_label_width(const char *text, const char *style)
{
    double width = 0;

    for (; *text; text += character_length(text))
        width += character_width(text);
    return ceil(width * font_size(style)) + 1; /* Positions are rounded. */
}

/** Replace the longest part without digits by an ellipsis.
 *  @return whether that shortened the text */
static bool drop_words(char *text)
{
    char *longest = text;
    size_t most = 0;

    for (char *part = text; *part; part += strspn(part, DIGITS)) {
        const size_t length = strcspn(part, DIGITS);
        if (length > most) {
            longest = part;
            most = length;
        }
        part += length;
    }
    if (most <= ELLIPSIS_BYTES || most == strlen(text))
        return false;
    memmove(longest + ELLIPSIS_BYTES, longest + most, strlen(longest + most) + 1);
    memcpy(longest, ELLIPSIS, ELLIPSIS_BYTES);
    return true;
}

struct pcs_label pcs_label_fit(const char *name, const char *style, double room)
{
    struct pcs_label label;
    char text[1024];
    const char *start = name;

    while (strlen(start) + ELLIPSIS_BYTES >= sizeof text)
        start += character_length(start);
    stpcpy(stpcpy(text, start > name ? ELLIPSIS : ""), start);
    while (pcs_label_width(text, style) > room && drop_words(text))
        continue;
    for (const char *rest = text;; rest += character_length(rest)) {
        if (strlen(rest) > FITTED_BYTES_MAX)
            continue;
        stpcpy(stpcpy(label.text, rest > text ? ELLIPSIS : ""), rest);
        if (!*rest || pcs_label_width(label.text, style) <= room)
            return label;
    }
}

struct pcs_label pcs_label_fit_among(char *const *names, int n, int i, const char *style,
                                     double room)
{
    struct pcs_label label = pcs_label_fit(names[i], style, room);
    char number[16];

    for (int other = 0; other < n && strcmp(label.text, names[i]) != 0; other++) {
        if (other == i || strcmp(pcs_label_fit(names[other], style, room).text, label.text) != 0)
            continue;
        snprintf(number, sizeof number, " #%d", i);
        label = pcs_label_fit(names[i], style, room - pcs_label_width(number, style));
        stpcpy(label.text + strlen(label.text), number);
        break;
    }
    return label;
}

/* @return the bytes of the first line, which ends before a space if it has one */
static size_t find_line_end(const char *text, const char *style, double room)
{
    size_t end = 0, space = 0;

    for (double width = 0; text[end]; end += character_length(text + end)) {
        if (text[end] == ' ' && end > 0 && !pcs_page_is_before_unit(text, text + end))
            space = end;
        width += character_width(text + end) * font_size(style);
        if (width > room && end > 0)
            return space > 0 ? space : end;
    }
    return end;
}

static const char *skip_line(const char *text, size_t length)
{
    return text + length + strspn(text + length, " ");
}

int pcs_label_count_lines(const char *text, const char *style, double room)
{
    int lines = 0;

    for (; *text; lines++)
        text = skip_line(text, find_line_end(text, style, room));
    return lines;
}

void pcs_label_draw_lines(FILE *out, const char *text, const char *style, double room, double y)
{
    for (int line = 0; *text; line++) {
        const size_t length = find_line_end(text, style, room);
        pcs_drawing_text(out, 1, y + line * PCS_LABEL_LINE_HEIGHT, style, "%.*s", (int)length,
                         text);
        text = skip_line(text, length);
    }
}

void pcs_label_row_add(FILE *out, struct pcs_label_row *row, double x, const char *text)
{
    const double half = pcs_label_width(text, "small") / 2;

    x = fmin(fmax(x, half), row->right - half);
    if (x - half < row->left)
        return;
    pcs_drawing_text(out, x, row->y, "small middle", "%s", text);
    row->left = x + half + ROW_GAP;
}
