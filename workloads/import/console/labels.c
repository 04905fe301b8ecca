/*
 * Scans a line from left to right. Words are collected until a value follows, whose label they are,
 * or until punctuation shows that they were only a message.
 */
#include "workloads/import/console/labels.h"

#include <stdio.h>
#include <string.h>

#include "sim/text/array.h"
#include "sim/text/sheet/cell.h"

#define DIGITS "0123456789"
#define LEVELS " debug info warn warning error critical "
#define NO_NUMBERS " nan inf none null n/a "
#define OTHER_UNITS " kb mb gb kib mib gib tflops min mins minutes hours "

struct scan {
    struct pcs_labelled_line *line;
    struct pcs_vocabulary *vocabulary;
    const char *start, *first_word, *next;
    char words[PCS_PHRASE_SIZE];
    size_t length;
    char unit[8]; /* of a heading such as "times (ms):" */
    bool is_out_of_memory;
};

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

/* Of UTF-8, only the two spellings of the prefix micro count as letters. */
static bool is_letter(char c)
{
    return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c == '_' || c == '\xc2' || c == '\xb5' ||
           c == '\xce' || c == '\xbc';
}

static const char *skip_blanks(const char *text)
{
    while (*text == ' ' || *text == '\t')
        text++;
    return text;
}

static bool starts_number(const char *text)
{
    text += *text == '-' || *text == '+';
    return is_digit(text[*text == '.']);
}

static const char *end_of_word(const char *text)
{
    while (is_letter(*text) || is_digit(*text) ||
           ((*text == '-' || *text == '.' || *text == '/') &&
            (is_letter(text[1]) || is_digit(text[1]))))
        text++;
    return text;
}

/* Dates and times of day are taken whole, so that no part of them passes for a number. */
static const char *end_of_number(const char *text)
{
    for (text++; is_digit(*text) || *text == '.' || *text == ',' || *text == ':' || *text == '-' ||
                 *text == '+' || *text == 'e' || *text == 'E';
         text++) {
        if (!is_digit(*text) &&
            !((*text | 0x20) == 'e' ? starts_number(text + 1) : is_digit(text[1])))
            break;
    }
    return text;
}

static bool is_time_unit(const char *word, size_t length)
{
    char text[16] = "";
    int exponent;

    if (length == 0 || length >= sizeof text)
        return false;
    memcpy(text, word, length);
    return pcs_cell_read_unit(text, &exponent);
}

/* ---- labels ---- */

static struct pcs_label label_of(const struct scan *s, struct pcs_phrase phrase)
{
    return phrase.label < 0 ? (struct pcs_label){0} : s->vocabulary->labels[phrase.label];
}

static struct pcs_phrase look_up(struct scan *s, const char *words, enum pcs_value_kind kind)
{
    struct pcs_phrase phrase;

    if (pcs_vocabulary_find(s->vocabulary, words, kind, &phrase))
        return phrase;
    s->is_out_of_memory = true;
    return (struct pcs_phrase){.label = -1};
}

static struct pcs_label last_label(const struct scan *s)
{
    return s->line->n > 0 ? label_of(s, s->line->values[s->line->n - 1].phrase)
                          : (struct pcs_label){0};
}

static void clear_words(struct scan *s)
{
    s->length = 0;
    s->words[0] = '\0';
}

/* A long message loses its beginning. */
static void add_word(struct scan *s, const char *word, size_t length)
{
    if (s->length + length + 2 > sizeof s->words)
        clear_words(s);
    if (length + 2 > sizeof s->words)
        return;
    if (s->length > 0)
        s->words[s->length++] = ' ';
    memcpy(s->words + s->length, word, length);
    s->length += length;
    s->words[s->length] = '\0';
}

/* The collected words label no value. */
static void drop_words(struct scan *s)
{
    s->line->is_validation |= pcs_is_listed_word(s->words, s->length, PCS_VALIDATION_WORDS);
    if (s->length > 0 && s->words[s->length - 1] == ')')
        sscanf(strrchr(s->words, '('), "(%7[^)]", s->unit);
    clear_words(s);
}

/* @return the value, or NULL when there is no memory */
static struct pcs_labelled_value *add_value(struct scan *s, struct pcs_phrase phrase,
                                            const char *text, const char *end)
{
    struct pcs_labelled_line *line = s->line;

    clear_words(s);
    if (s->is_out_of_memory ||
        (line->n == line->room && PCS_GROW(line->values, line->room++) < 0)) {
        s->is_out_of_memory = true;
        return NULL;
    }
    struct pcs_labelled_value *value = &line->values[line->n++];
    *value = (struct pcs_labelled_value){.phrase = phrase, .offset = (int)(text - s->start) + 1};
    if (end - text < PCS_VALUE_SIZE)
        memcpy(value->text, text, (size_t)(end - text));
    else
        strcpy(value->text, "...");
    line->is_validation |= phrase.is_validation;
    line->ends_in_value = !*end;
    return value;
}

/* ---- values ---- */

/* Ranks that print at the same moment join their lines: "... 412 msrank 1 | ...".
 * @return the length of a word without the first word of the line at its end */
static size_t cut_joined_line(const struct scan *s, const char *word, size_t length)
{
    size_t first = 0;

    while (first < PCS_PHRASE_SIZE && is_letter(s->first_word[first]))
        first++;
    return first > 1 && first <= length && memcmp(word + length - first, s->first_word, first) == 0
               ? length - first
               : length;
}

/* Pass the unit after a number. @return the end of the number with a unit that must be kept */
static const char *read_unit(struct scan *s, const char *end, bool is_key, bool *is_time)
{
    const char *word = end + (*end == ' '), *stop = word;

    s->next = end;
    while (is_letter(*stop))
        stop++;
    const size_t length = cut_joined_line(s, word, (size_t)(stop - word));
    const char *after = word + length < stop ? word + length : end_of_word(word);
    const char *follower = skip_blanks(after);
    const bool is_rate = after - word > 2 && after[-2] == '/' && after[-1] == 's';
    const bool is_label =
        *follower == '=' || *follower == ':' ||
        ((is_key || *stop == '/' || !is_time_unit(word, length)) && starts_number(follower));
    if (length == 0 || (word > end && is_label))
        return end;
    *is_time = is_time_unit(word, length) && (after == word + length || *stop == '/');
    if (word > end && !*is_time && !is_rate &&
        !pcs_is_listed_word(word, (size_t)(after - word), OTHER_UNITS))
        return end;
    s->next = after;
    return *is_time ? word + length : after;
}

/* @return the end of a whole number such as 12 or 1,200 */
static const char *end_of_count(const char *text)
{
    text += *text == '-';
    text += strspn(text, DIGITS);
    while (*text == ',' && strspn(text + 1, DIGITS) == 3)
        text += 4;
    return text;
}

/* Of "10/100", only the first number counts. */
static void add_count(struct scan *s, struct pcs_phrase phrase, const char *text, const char *end)
{
    struct pcs_labelled_value *value = add_value(s, phrase, text, end);
    const char *slash = skip_blanks(end);

    for (char *comma; value && (comma = strchr(value->text, ',')) != NULL;)
        memmove(comma, comma + 1, strlen(comma));
    s->next = *slash == '/' && is_digit(*skip_blanks(slash + 1))
                  ? end_of_count(skip_blanks(slash + 1))
                  : end;
}

/* As in "300 ms compute, 4 ms data". */
static bool is_before_label(struct scan *s)
{
    const char *word = skip_blanks(s->next), *end = end_of_word(word);
    char text[PCS_PHRASE_SIZE];

    snprintf(text, sizeof text, "%.*s", (int)(end - word), word);
    return is_letter(*word) && *end != '=' && *end != ':' &&
           label_of(s, look_up(s, text, PCS_VALUE_WHOLE)).is_time;
}

static void read_number(struct scan *s)
{
    const char *text = s->next, *count = end_of_count(text), *number = end_of_number(text);
    const bool is_whole = count > text && !(*count == '.' && is_digit(count[1])) &&
                          !((*count == ',' || *count == 'e') && number > count);

    if (s->length == 0 && is_whole && *count == '/' && last_label(s).role == PCS_LOG_EPOCH)
        add_word(s, "step", 4); /* "Epoch: [3][10/100]" */
    const struct pcs_phrase as_whole = is_whole && s->length > 0
                                           ? look_up(s, s->words, PCS_VALUE_WHOLE)
                                           : (struct pcs_phrase){.label = -1};
    const bool is_key = label_of(s, as_whole).is_key;
    bool is_time = false;
    const char *end = read_unit(s, is_key ? count : number, is_key, &is_time);
    if (is_key && end == count) {
        add_count(s, as_whole, text, end);
        return;
    }
    if (s->length == 0 && is_time && s->line->reversed == 0 && is_before_label(s))
        s->line->reversed = (int)(text - s->start) + 1;
    if (s->length == 0 && (!is_time || last_label(s).is_time))
        return; /* such as the average in "time 0.41 (0.43)" */
    const struct pcs_phrase phrase = is_time    ? look_up(s, s->words, PCS_VALUE_TIME)
                                     : is_whole ? as_whole
                                                : look_up(s, s->words, PCS_VALUE_FRACTION);
    struct pcs_labelled_value *value = add_value(s, phrase, text, end);
    if (value && *s->unit && end == number && label_of(s, phrase).is_time &&
        !label_of(s, phrase).has_unit)
        strncat(value->text, s->unit, sizeof value->text - strlen(value->text) - 1);
}

/* Texts are values only of keys, as in "host: dgx1", or after an equals sign. */
static bool read_text(struct scan *s, const char *text, char sign)
{
    const struct pcs_phrase phrase = look_up(s, s->words, PCS_VALUE_TEXT);
    const struct pcs_label label = label_of(s, phrase);
    const bool is_key = label.is_key && label.role != PCS_LOG_STEP && label.role != PCS_LOG_EPOCH;
    const char *end = end_of_word(text);

    if (*end == ':' && is_digit(end[1])) /* cuda:0 */
        end += 1 + strspn(end + 1, DIGITS);
    if (sign != '=' && (!is_key || *end == ':' || *end == '=' || starts_number(skip_blanks(end))))
        return false;
    if (is_key)
        add_value(s, phrase, text, end);
    clear_words(s);
    s->next = end;
    return true;
}

/* The place in the source code that a logger prints: "train.py:88" or "main:train_step:88 - ". */
static bool is_source_line(const struct scan *s, const char *word, const char *end)
{
    if (*end != ':' || !is_digit(end[1]))
        return false;
    return (end - word > 3 && memcmp(end - 3, ".py", 3) == 0) ||
           (word > s->start && word[-1] == ':' && strncmp(end_of_count(end + 1), " - ", 3) == 0);
}

/* Read what follows a word: a unit in brackets, a sign, and the punctuation before a value. */
static void read_after_word(struct scan *s)
{
    const char *next = skip_blanks(s->next + (*s->next == '"' || *s->next == '\''));

    if (*next == '(' || *next == '[') {
        const char *end = end_of_word(next + 1);
        char unit[20];
        if ((*end == ')' || *end == ']') && is_time_unit(next + 1, (size_t)(end - next - 1))) {
            add_word(
                s, unit,
                (size_t)snprintf(unit, sizeof unit, "(%.*s)", (int)(end - next - 1), next + 1));
            s->next = end + 1;
            next = skip_blanks(s->next);
        }
    }
    const char sign = *next == '=' || *next == ':' ? *next : '\0';
    const char *value = skip_blanks(next + (sign != '\0'));
    value += strncmp(value, "tensor(", 7) == 0        ? 7
             : strncmp(value, "np.float64(", 11) == 0 ? 11
                                                      : 0;
    if (*value == '[' || *value == '#' || (sign && (*value == '"' || *value == '\'')))
        value = skip_blanks(value + 1);
    if (starts_number(value)) {
        s->line->has_sign |= sign != '\0';
        s->next = value;
        read_number(s);
    } else if (pcs_is_listed_word(value, (size_t)(end_of_word(value) - value), NO_NUMBERS)) {
        s->next = end_of_word(value);
        add_value(s, look_up(s, s->words, PCS_VALUE_FRACTION), value, s->next);
    } else if (sign && !(is_letter(*value) && read_text(s, value, sign))) {
        drop_words(s);
    }
}

static void read_word(struct scan *s)
{
    const char *word = s->next, *end = word;

    while (is_letter(*end))
        end++;
    const char *number = end + (*end == '-');
    const size_t stem = (size_t)(end - word) - (end[-1] == '_');
    if (is_digit(*number) && pcs_is_listed_word(word, stem, PCS_NUMBERED_WORDS)) {
        drop_words(s);
        add_word(s, stem == 1 ? "rank" : word, stem == 1 ? 4 : stem);
        add_count(s, look_up(s, s->words, PCS_VALUE_WHOLE), number, end_of_count(number));
        return;
    }
    s->next = end = end_of_word(word);
    if (is_source_line(s, word, end) || pcs_is_listed_word(word, (size_t)(end - word), LEVELS)) {
        drop_words(s);
        return;
    }
    if (pcs_is_listed_word(word, (size_t)(end - word), " cuda ") && *end == ':' && is_digit(end[1]))
        add_word(s, "device", 6);
    else
        add_word(s, word, (size_t)(end - word));
    read_after_word(s);
}

/* ---- prefixes of launchers ---- */

static void add_prefix(struct scan *s, const char *name, const char *number)
{
    if (number)
        add_value(s, look_up(s, name, PCS_VALUE_WHOLE), number, number + strspn(number, DIGITS));
}

/* A task is a rank, unless the line names one: then the task may have started several ranks. */
static void add_task(struct scan *s, const char *task)
{
    struct pcs_labelled_line *line = s->line;
    const bool ends_in_value = line->ends_in_value;
    const int n = line->n;
    bool has_rank = false;

    for (int i = 0; i < n; i++) {
        const enum pcs_log_role role = label_of(s, line->values[i].phrase).role;
        has_rank |= role == PCS_LOG_RANK || role == PCS_LOG_LOCAL_RANK;
    }
    add_prefix(s, has_rank ? "node_rank" : "procid", task);
    line->ends_in_value = ends_in_value;
    if (line->n > n) {
        const struct pcs_labelled_value value = line->values[n];
        memmove(line->values + 1, line->values, (size_t)n * sizeof value);
        line->values[0] = value;
    }
}

bool pcs_labelled_line_read(struct pcs_labelled_line *line, struct pcs_vocabulary *vocabulary,
                            const char *text)
{
    const struct pcs_console_prefix prefix = pcs_console_find_prefix(text);
    struct scan s = {.line = line, .vocabulary = vocabulary, .start = text, .next = prefix.end};

    *line = (struct pcs_labelled_line){.values = line->values, .room = line->room};
    s.first_word = skip_blanks(prefix.end);
    if (prefix.host_length > 0)
        add_value(&s, look_up(&s, "host", PCS_VALUE_TEXT), prefix.host,
                  prefix.host + prefix.host_length);
    add_prefix(&s, "local_rank", prefix.local_rank);
    while (*(s.next = skip_blanks(s.next)) && !s.is_out_of_memory) {
        if (starts_number(s.next)) {
            read_number(&s);
        } else if (is_letter(*s.next)) {
            read_word(&s);
        } else {
            drop_words(&s);
            s.next++;
        }
    }
    add_task(&s, prefix.task);
    return !s.is_out_of_memory;
}
