#include "analysis/report/view/paragraph.h"

#include <string.h>

#define WIDTH 80

/** A percent sign stays with its number. */
static size_t word_length(const char *text)
{
    const size_t length = strcspn(text, " ");

    return strncmp(text + length, " %", 2) == 0 ? length + 1 + strcspn(text + length + 1, " ")
                                                : length;
}

/** @return the length of the words that fit a line, or of the first word if none does */
static size_t first_line(const char *text)
{
    size_t length = word_length(text);

    while (text[length]) {
        const size_t longer = length + 1 + word_length(text + length + 1);
        if (longer > WIDTH)
            break;
        length = longer;
    }
    return length;
}

int pcs_paragraph_print(const char *text, FILE *out)
{
    int lines = 0;

    for (text += strspn(text, " "); *text; lines++) {
        const size_t length = first_line(text);
        if (out)
            fprintf(out, "%.*s\n", (int)length, text);
        text += length + strspn(text + length, " ");
    }
    return lines;
}
