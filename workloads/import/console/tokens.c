#include "workloads/import/console/tokens.h"

#include <ctype.h>
#include <stdcountof.h>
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

/* ---- what surrounds the text that a script prints -------------------------------------------- */

void pcs_console_clean(char *text)
{
    char *to = text;

    for (; *text; text++) {
        if (*text == '\033' && text[1] == '[') {
            text += 1 + strspn(text + 2, DIGITS ";:?");
            text += text[1] != '\0';
        } else if (text[0] == '\xc2' && text[1] == '\xa0') { /* a no-break space */
            *to++ = ' ';
            text++;
        } else if ((unsigned char)*text >= ' ' || *text == '\t') {
            *to++ = *text;
        }
    }
    *to = '\0';
}

/* The figures of a progress bar are smoothed, but a printed line may follow the bar. */
static const char *skip_progress_bar(const char *text)
{
    const char *bar = strstr(text, "%|"), *end = bar ? strchr(bar, ']') : NULL;

    return end ? end + 1 : bar ? "" : text;
}

/* Pass a prefix in which # stands for a number. @return its last number, or NULL */
static const char *match(const char **next, const char *pattern)
{
    const char *text = *next + strspn(*next, " "), *number = NULL;

    for (; *pattern; pattern++) {
        if (*pattern == '#' && isdigit((unsigned char)*text)) {
            number = text;
            text += strspn(text, DIGITS);
        } else if (*pattern == '#' || *text++ != *pattern) {
            return NULL;
        }
    }
    *next = text;
    return number;
}

/* @return the length of a host's name as pdsh prints it, "dgx-01: ", or 0 */
static size_t find_host(const char *text)
{
    const size_t length = strcspn(text, " \t:="), stem = strcspn(text, DIGITS "-_");

    if (!isalpha((unsigned char)*text) || strncmp(text + length, ": ", 2) != 0 ||
        !isdigit((unsigned char)text[length - 1]) || isdigit((unsigned char)text[length + 2]))
        return 0;
    return pcs_is_listed_word(text, stem, PCS_NUMBERED_WORDS "local global ") ? 0 : length;
}

struct pcs_console_prefix pcs_console_find_prefix(const char *text)
{
    static const char *const tasks[] = {
        "#: ", "[#,#]<stdout>:", "[#,#]<stderr>:", "[#]<stdout>:", "[#]<stderr>:", "[#]:", "[#]"};
    struct pcs_console_prefix prefix = {};

    for (size_t i = 0; !prefix.task && i < countof(tasks); i++)
        prefix.task = match(&text, tasks[i]);
    prefix.host = text;
    prefix.host_length = find_host(text);
    text += prefix.host_length + (prefix.host_length > 0);
    prefix.local_rank = match(&text, "[default#]:");
    prefix.end = skip_progress_bar(text);
    return prefix;
}
