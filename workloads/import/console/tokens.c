#include "workloads/import/console/tokens.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "sim/base/csv/cell.h"

#define DIGITS "0123456789"

bool pcs_starts_number(const char *text)
{
    text += *text == '-' || *text == '+';
    return pcs_is_digit(text[*text == '.']);
}

const char *pcs_end_of_word(const char *text)
{
    while (pcs_is_letter(*text) || pcs_is_digit(*text) ||
           ((*text == '-' || *text == '.' || *text == '/' || *text == '+') &&
            (pcs_is_letter(text[1]) || pcs_is_digit(text[1]))))
        text++;
    return text;
}

const char *pcs_end_of_number(const char *text)
{
    for (text++;; text++) {
        const bool is_exponent = (*text | 0x20) == 'e' && pcs_starts_number(text + 1);
        if (!pcs_is_digit(*text) && !is_exponent &&
            !(*text && strchr(".,:/+-", *text) && pcs_is_digit(text[1])))
            return text;
    }
}

bool pcs_is_time_unit(const char *word, size_t length)
{
    char text[PCS_UNIT_SIZE] = "";
    int exponent;

    if (length == 0 || length >= sizeof text)
        return false;
    memcpy(text, word, length);
    return pcs_cell_read_unit(text, &exponent);
}

const char *pcs_end_of_count(const char *text)
{
    text += *text == '-';
    text += strspn(text, DIGITS);
    while (*text == ',' && strspn(text + 1, DIGITS) == 3)
        text += 4;
    return text;
}

bool pcs_is_listed_word(const char *word, size_t length, const char *list)
{
    for (; list[1]; list = strchr(list + 1, ' ')) {
        if (length > 0 && strncasecmp(list + 1, word, length) == 0 && list[1 + length] == ' ')
            return true;
    }
    return false;
}

const char *pcs_read_bracketed_unit(const char *text, char unit[PCS_UNIT_SIZE])
{
    if (*text != '(' && *text != '[')
        return NULL;
    const char *end = pcs_end_of_word(text + 1);
    if ((*end != ')' && *end != ']') || !pcs_is_time_unit(text + 1, (size_t)(end - text - 1)))
        return NULL;
    snprintf(unit, PCS_UNIT_SIZE, "%.*s", (int)(end - text - 1), text + 1);
    return end + 1;
}
