/*
 * Scans a line from left to right. Words are collected until a value follows, whose label they are,
 * or until punctuation shows that they were only a message.
 */
#include "workloads/import/console/labels.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/text/allocate.h"

#define DIGITS "0123456789"
#define LEVELS " debug info warn warning error critical "
#define NO_NUMBERS " nan inf none null n/a "
#define OTHER_UNITS " kb mb gb kib mib gib tflops min mins minutes hours "
#define PREPOSITIONS " for of on at in during after "
#define VERBS " took takes cost costs finished completed done "

struct scan {
    struct pcs_labelled_line *line;
    struct pcs_vocabulary *vocabulary;
    const char *start, *first_word, *next;
    char words[PCS_PHRASE_SIZE];
    size_t length;
    char subject[PCS_PHRASE_SIZE]; /* of a sentence whose time is still to come */
    char unit[PCS_UNIT_SIZE];      /* of a heading such as "times (ms):" */
};

/* ---- labels ---- */

static struct pcs_console_label label_of(const struct scan *s, struct pcs_console_phrase phrase)
{
    return phrase.label < 0 ? (struct pcs_console_label){} : s->vocabulary->labels[phrase.label];
}

static struct pcs_console_phrase look_up(struct scan *s, const char *words,
                                         enum pcs_value_kind kind)
{
    return pcs_vocabulary_find(s->vocabulary, words, kind);
}

static struct pcs_console_label last_label(const struct scan *s)
{
    return s->line->n > 0 ? label_of(s, s->line->values[s->line->n - 1].phrase)
                          : (struct pcs_console_label){};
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
    clear_words(s);
}

static struct pcs_labelled_value *add_value(struct scan *s, struct pcs_console_phrase phrase,
                                            const char *text, const char *end)
{
    struct pcs_labelled_line *line = s->line;

    clear_words(s);
    if (line->n == line->room)
        PCS_PUSH(line->values, line->room);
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

    while (first < PCS_PHRASE_SIZE && pcs_is_letter(s->first_word[first]))
        first++;
    return first > 1 && first <= length && memcmp(word + length - first, s->first_word, first) == 0
               ? length - first
               : length;
}

/* Pass the unit after a number, and keep it if it is one of time.
 * @return the end of the number, with a unit of any other kind */
static const char *read_unit(struct scan *s, const char *end, bool is_whole, bool is_key,
                             char unit[PCS_UNIT_SIZE])
{
    const char *word = pcs_skip_blanks(end), *stop = word;

    s->next = is_key ? NULL : pcs_read_bracketed_unit(word, unit);
    if (s->next)
        return end;
    const bool is_percent = !is_key && *word == '%' && !pcs_is_letter(word[1]);
    s->next = is_percent ? word + 1 : end;
    if (is_percent)
        return s->next;
    while (pcs_is_letter(*stop))
        stop++;
    const size_t length = cut_joined_line(s, word, (size_t)(stop - word));
    const char *after = word + length < stop ? word + length : pcs_end_of_word(word);
    const char *follower = pcs_skip_blanks(after);
    const bool is_time = (after == word + length || *stop == '/') && pcs_is_time_unit(word, length);
    const bool is_rate = after - word > 2 && after[-2] == '/' && after[-1] == 's';
    const bool is_label = *follower == '=' || *follower == ':' ||
                          ((is_key || *stop == '/' || !is_time) && pcs_starts_number(follower));
    const bool is_minutes = !is_key && strncmp(word, "min ", 4) == 0 && is_whole;
    if (length == 0 || (word > end && is_label && !is_minutes))
        return end;
    if (word > end && !is_time && !is_rate &&
        !pcs_is_listed_word(word, (size_t)(after - word), OTHER_UNITS))
        return end;
    s->next = after;
    if (is_time)
        snprintf(unit, PCS_UNIT_SIZE, "%.*s", (int)length, word);
    return is_time ? end : after;
}

/* Of "10/100", only the first number counts. */
static void add_count(struct scan *s, struct pcs_console_phrase phrase, const char *text,
                      const char *end)
{
    struct pcs_labelled_value *value = add_value(s, phrase, text, end);
    const char *slash = pcs_skip_blanks(end);

    for (char *comma; (comma = strchr(value->text, ',')) != NULL;)
        memmove(comma, comma + 1, strlen(comma));
    s->next = *slash == '/' && pcs_is_digit(*pcs_skip_blanks(slash + 1))
                  ? pcs_end_of_count(pcs_skip_blanks(slash + 1))
                  : end;
}

/* As in "300 ms compute, 4 ms data". */
static bool is_before_label(struct scan *s)
{
    const char *word = pcs_skip_blanks(s->next), *end = pcs_end_of_word(word);
    char text[PCS_PHRASE_SIZE];

    snprintf(text, sizeof text, "%.*s", (int)(end - word), word);
    return pcs_is_letter(*word) && *end != '=' && *end != ':' &&
           label_of(s, look_up(s, text, PCS_VALUE_WHOLE)).is_time;
}

/* @return whether only further keys stand between a count and a verb, or a sign with a number */
static bool leads_to_time(const char *next)
{
    for (;;) {
        next += strspn(next, " ,()[]/" DIGITS);
        if (*next == ':' || *next == '=') {
            const bool follows_count = pcs_is_digit(next[-1]) || strchr(" )]", next[-1]);
            next = pcs_skip_blanks(next + 1);
            if (pcs_starts_number(next))
                return follows_count;
        }
        const char *word = next;
        while (pcs_is_letter(*next))
            next++;
        const size_t length = (size_t)(next - word);
        if (!pcs_is_listed_word(word, length, PREPOSITIONS "the epoch" PCS_NUMBERED_WORDS))
            return pcs_is_listed_word(word, length, VERBS);
    }
}

static bool cut_last_word(char *words, const char *list)
{
    char *last = strrchr(words, ' ');
    const bool is_listed = last && pcs_is_listed_word(last + 1, strlen(last + 1), list);

    if (is_listed)
        *last = '\0';
    return is_listed;
}

/* In "allreduce in step 3 took 14 ms" and "time for step 3: 0.41", the first words label the last
 * number. @param length  of the words before the key  @return whether they are such a subject */
static bool take_subject(struct scan *s, size_t length, const char *count_end)
{
    char words[PCS_PHRASE_SIZE];

    if (length == 0 || !leads_to_time(count_end))
        return false;
    snprintf(words, sizeof words, "%.*s", (int)length, s->words);
    cut_last_word(words, " the ");
    cut_last_word(words, " training train global ");
    if (!cut_last_word(words, PREPOSITIONS) &&
        !label_of(s, look_up(s, words, PCS_VALUE_FRACTION)).is_time)
        return false;
    memcpy(s->subject, words, sizeof words);
    return true;
}

/* @return whether the number at `next` is the count of a key that follows a subject */
static bool read_inner_key(struct scan *s, const char *count)
{
    const char *last = strrchr(s->words, ' ');

    if (!last || !leads_to_time(count))
        return false;
    const struct pcs_console_phrase key = look_up(s, last + 1, PCS_VALUE_WHOLE);
    if (!label_of(s, key).is_key || !take_subject(s, (size_t)(last - s->words), count))
        return false;
    add_count(s, key, s->next, count);
    return true;
}

/* The subject labels the first value that is no key. */
static void put_subject_first(struct scan *s)
{
    char verb[PCS_PHRASE_SIZE];

    memcpy(verb, s->words, sizeof verb);
    clear_words(s);
    add_word(s, s->subject, strlen(s->subject));
    if (*verb)
        add_word(s, verb, strlen(verb));
    s->subject[0] = '\0';
}

/* A number without a label counts only with a unit of time. It does not if it follows a time, like
 * the average in "time 0.41 s (0.43 s)", or if it is the clock in "[12.5s] step 3". */
static bool is_bare_time(struct scan *s, const char *text)
{
    const char *before = text;

    while (before > s->start && before[-1] == ' ')
        before--;
    if (s->line->reversed == 0 && is_before_label(s))
        s->line->reversed = (int)(text - s->start) + 1;
    return !last_label(s).is_time && before != s->first_word + (*s->first_word == '[');
}

/* @return the word after a number, if only words follow until the end of the field; or NULL */
static const char *find_last_word(const char *end)
{
    const char *word = pcs_skip_blanks(end), *next = word;

    while (pcs_is_letter(*next))
        next = pcs_skip_blanks(pcs_end_of_word(next));
    return next > word && strchr("|,;)]", *next) ? word : NULL;
}

static void read_number(struct scan *s)
{
    const char *text = s->next, *count = pcs_end_of_count(text), *number = pcs_end_of_number(text);
    const bool is_whole = count > text && !(*count == '.' && pcs_is_digit(count[1])) &&
                          !((*count == ',' || *count == 'e') && number > count);
    char unit[PCS_UNIT_SIZE] = "";

    if (is_whole && read_inner_key(s, count))
        return;
    if (s->length == 0 && is_whole && *count == '/' && last_label(s).role == PCS_LOG_EPOCH)
        add_word(s, "step", 4); /* "Epoch: [3][10/100]" */
    if (*s->subject && !(is_whole && label_of(s, look_up(s, s->words, PCS_VALUE_WHOLE)).is_key))
        put_subject_first(s);
    const struct pcs_console_phrase as_whole = is_whole && s->length > 0
                                                   ? look_up(s, s->words, PCS_VALUE_WHOLE)
                                                   : (struct pcs_console_phrase){.label = -1};
    const bool is_key = label_of(s, as_whole).is_key;
    const char *end = read_unit(s, is_key ? count : number, is_whole, is_key, unit);
    if (is_key && end == count && !*unit) {
        add_count(s, as_whole, text, end);
        return;
    }
    s->line->unlabelled += s->length == 0 && (number == count || *count == '.' || *count == ',');
    if (s->length == 0 && !(*unit && is_bare_time(s, text)))
        return;
    const struct pcs_console_phrase phrase = *unit      ? look_up(s, s->words, PCS_VALUE_TIME)
                                             : is_whole ? as_whole
                                                        : look_up(s, s->words, PCS_VALUE_FRACTION);
    struct pcs_labelled_value *value = add_value(s, phrase, text, end);
    const bool takes_heading =
        !*unit && end == number && label_of(s, phrase).is_time && !label_of(s, phrase).has_unit;
    s->line->ends_in_value = !*s->next;
    const char *stated = takes_heading ? s->unit : unit;
    strncat(value->text, stated, sizeof value->text - strlen(value->text) - 1);
    if (label_of(s, phrase).is_time) {
        s->line->has_time_unit |= *stated || label_of(s, phrase).has_unit;
        s->line->has_time_fraction |= !is_whole;
    }
    if (!*stated && end == number)
        value->last_word = find_last_word(end);
}

/* Texts are values only of keys, as in "host: dgx1", or after an equals sign. */
static bool read_text(struct scan *s, const char *text, char sign)
{
    const struct pcs_console_phrase phrase = look_up(s, s->words, PCS_VALUE_TEXT);
    const struct pcs_console_label label = label_of(s, phrase);
    const bool is_key = label.is_key && label.role != PCS_LOG_STEP && label.role != PCS_LOG_EPOCH;
    const char *end = pcs_end_of_word(text);

    if (*end == ':' && pcs_is_digit(end[1])) /* cuda:0 */
        end += 1 + strspn(end + 1, DIGITS);
    if (sign != '=' &&
        (!is_key || *end == ':' || *end == '=' || pcs_starts_number(pcs_skip_blanks(end))))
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
    if (*end != ':' || !pcs_is_digit(end[1]))
        return false;
    return (end - word > 3 && memcmp(end - 3, ".py", 3) == 0) ||
           (word > s->start && word[-1] == ':' &&
            strncmp(pcs_end_of_count(end + 1), " - ", 3) == 0);
}

/* Read what follows a word: a unit in brackets, a sign, and the punctuation before a value. */
static void read_after_word(struct scan *s)
{
    const char *next = pcs_skip_blanks(s->next + (*s->next == '"' || *s->next == '\''));
    char unit[PCS_UNIT_SIZE];
    const char *after_unit = pcs_read_bracketed_unit(next, unit);

    if (after_unit) {
        add_word(s, unit, strlen(unit));
        s->next = after_unit;
        next = pcs_skip_blanks(after_unit);
    }
    const char sign = *next == '=' || *next == ':' ? *next : '\0';
    const char *value = pcs_skip_blanks(next + (sign != '\0'));
    value += strncmp(value, "tensor(", 7) == 0        ? 7
             : strncmp(value, "np.float64(", 11) == 0 ? 11
                                                      : 0;
    if (*value == '[' || *value == '#' || (sign && (*value == '"' || *value == '\'')))
        value = pcs_skip_blanks(value + 1);
    if (pcs_starts_number(value)) {
        s->line->has_sign |= sign != '\0';
        s->next = value;
        read_number(s);
    } else if (pcs_is_listed_word(value, (size_t)(pcs_end_of_word(value) - value), NO_NUMBERS)) {
        s->next = pcs_end_of_word(value);
        add_value(s, look_up(s, s->words, PCS_VALUE_FRACTION), value, s->next);
    } else if (sign && !(pcs_is_letter(*value) && read_text(s, value, sign))) {
        drop_words(s);
    }
    if (after_unit && !pcs_starts_number(value)) {
        strcpy(s->unit, unit);
        drop_words(s);
    }
}

static void read_word(struct scan *s)
{
    const char *word = s->next, *end = word;

    while (pcs_is_letter(*end))
        end++;
    const char *number = end + (*end == '-');
    const size_t stem = (size_t)(end - word) - (end[-1] == '_');
    if (pcs_is_digit(*number) && pcs_is_listed_word(word, stem, PCS_NUMBERED_WORDS)) {
        take_subject(s, s->length, pcs_end_of_count(number));
        drop_words(s);
        add_word(s, stem == 1 ? "rank" : word, stem == 1 ? 4 : stem);
        add_count(s, look_up(s, s->words, PCS_VALUE_WHOLE), number, pcs_end_of_count(number));
        return;
    }
    s->next = end = pcs_end_of_word(word);
    if (is_source_line(s, word, end) || pcs_is_listed_word(word, (size_t)(end - word), LEVELS)) {
        drop_words(s);
        return;
    }
    if (pcs_is_listed_word(word, (size_t)(end - word), " cuda ") && *end == ':' &&
        pcs_is_digit(end[1]))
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
    add_prefix(s, has_rank ? "node_rank" : PCS_TASK_LABEL, task);
    line->ends_in_value = ends_in_value;
    if (line->n > n) {
        const struct pcs_labelled_value value = line->values[n];
        memmove(line->values + 1, line->values, (size_t)n * sizeof value);
        line->values[0] = value;
    }
}

void pcs_labelled_line_read(struct pcs_labelled_line *line, struct pcs_vocabulary *vocabulary,
                            const char *text)
{
    const struct pcs_console_prefix prefix = pcs_console_find_prefix(text);
    struct scan s = {.line = line, .vocabulary = vocabulary, .start = text, .next = prefix.end};

    *line = (struct pcs_labelled_line){.values = line->values, .room = line->room};
    s.first_word = pcs_skip_blanks(prefix.end);
    if (prefix.host_length > 0)
        add_value(&s, look_up(&s, "host", PCS_VALUE_TEXT), prefix.host,
                  prefix.host + prefix.host_length);
    add_prefix(&s, "local_rank", prefix.local_rank);
    while (*(s.next = pcs_skip_blanks(s.next))) {
        if (pcs_starts_number(s.next)) {
            read_number(&s);
        } else if (pcs_is_letter(*s.next)) {
            read_word(&s);
        } else if (*s.next == '+' || *s.next == '&') { /* "backward + allreduce" is one label. */
            s.next++;
        } else {
            const char *end = pcs_read_bracketed_unit(s.next, s.unit);
            drop_words(&s);
            s.next = end ? end : s.next + 1;
        }
    }
    pcs_labelled_line_revise(line, vocabulary, text);
    add_task(&s, prefix.task);
}
