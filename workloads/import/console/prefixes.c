/*
 * What surrounds the text that a script prints: colour codes, progress bars, and the prefixes with
 * which launchers mark the lines of each process.
 */
#include <ctype.h>
#include <stdcountof.h>
#include <string.h>

#include "workloads/import/console/labels.h"

#define DIGITS "0123456789"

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
