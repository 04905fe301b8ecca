#include "platforms/benchmark/line.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS "0123456789"
#define BLANKS " \t\r\n"
#define PUNCTUATION "#:;|[]<>(){}\"\\"
#define NO_BREAK_SPACE "\xC2\xA0"

/** @return the length of what an editor, a terminal or a web page has added at @p text, or 0 */
static size_t measure_decoration(const char *text)
{
    if (strncmp(text, NO_BREAK_SPACE, strlen(NO_BREAK_SPACE)) == 0)
        return strlen(NO_BREAK_SPACE);
    if (text[0] != '\033' || text[1] != '[')
        return 0;
    const size_t length = 2 + strspn(text + 2, DIGITS ";?");
    return length + (text[length] != '\0');
}

void pcs_benchmark_line_split(struct pcs_benchmark_line *line, char *text, bool is_ended)
{
    char mark = ' ';

    for (char *c = text; *c; c++)
        memset(c, ' ', measure_decoration(c));
    line->words_n = 0;
    line->is_ended = is_ended;
    while (*text && line->words_n < PCS_BENCHMARK_WORDS_MAX) {
        const size_t length = strcspn(text, BLANKS PUNCTUATION);
        if (length > 0) {
            line->marks[line->words_n] = mark;
            line->words[line->words_n++] = text;
            mark = ' ';
            text += length;
        }
        if (*text && !strchr(BLANKS, *text))
            mark = *text;
        if (*text)
            *text++ = '\0';
    }
}

const char *pcs_benchmark_word(const struct pcs_benchmark_line *line, int i)
{
    return i >= 0 && i < line->words_n ? line->words[i] : "";
}

bool pcs_benchmark_word_is(const struct pcs_benchmark_line *line, int i, const char *word)
{
    return strcmp(pcs_benchmark_word(line, i), word) == 0;
}

int pcs_benchmark_find(const struct pcs_benchmark_line *line, int from, const char *word)
{
    for (int i = from; i < line->words_n; i++)
        if (pcs_benchmark_word_is(line, i, word))
            return i;
    return -1;
}

int pcs_benchmark_find_pair(const struct pcs_benchmark_line *line, const char *word,
                            const char *next)
{
    int i = pcs_benchmark_find(line, 0, word);

    while (i >= 0 && !pcs_benchmark_word_is(line, i + 1, next))
        i = pcs_benchmark_find(line, i + 1, word);
    return i;
}

double pcs_benchmark_number(const struct pcs_benchmark_line *line, int i)
{
    const char *word = pcs_benchmark_word(line, i);
    char *end = NULL;
    const double number = strtod(word, &end);

    return *word && *end == '\0' && isfinite(number) ? number : NAN;
}

double pcs_benchmark_integer(const struct pcs_benchmark_line *line, int i)
{
    const char *word = pcs_benchmark_word(line, i);

    return word[strspn(word, DIGITS)] == '\0' ? pcs_benchmark_number(line, i) : NAN;
}

bool pcs_benchmark_has_decimals(const struct pcs_benchmark_line *line, int i)
{
    const char *point = strchr(pcs_benchmark_word(line, i), '.');

    return point && strspn(point + 1, DIGITS) >= 2;
}

bool pcs_benchmark_is_cut(const struct pcs_benchmark_line *line, int i)
{
    return !line->is_ended && i == line->words_n - 1 && !pcs_benchmark_has_decimals(line, i);
}
