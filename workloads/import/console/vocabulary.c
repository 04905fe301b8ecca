/*
 * Turns the words before a value into the name of a column: "starting step" into "step", and
 * "forward took" into "forward_time". Each spelling is examined once.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/console/labels.h"

#define NAME_SIZE (PCS_PHRASE_SIZE + 8)
#define VERBS " took takes taken cost costs "
#define CONNECTIVES VERBS " in is was after done finished completed complete "
/* After other words these are totals, as in "warmup steps 100". */
#define TOTALS " steps iters iterations updates "

static enum pcs_log_role role_of(const char *words)
{
    return pcs_log_name_read(words).role;
}

static bool is_key(enum pcs_log_role role)
{
    return role > PCS_LOG_OTHER && role < PCS_LOG_KEYS && role != PCS_LOG_VALUE;
}

/* A key may follow the words of a message, but "optimizer step" and "time per step" are times.
 * @return the longest end of the words that names a key, or NULL */
static const char *find_key(const char *words)
{
    const enum pcs_log_role whole = role_of(words);

    if (is_key(whole))
        return words;
    for (const char *end = words; (end = strchr(end, ' ')) != NULL;) {
        const enum pcs_log_role role = role_of(++end);
        const bool is_timer = pcs_log_is_duration(whole) &&
                              (whole != PCS_LOG_WHOLE || pcs_log_has_word(words, " per "));
        if (is_key(role) && !pcs_is_listed_word(end, strlen(end), TOTALS) &&
            !(role == PCS_LOG_STEP && is_timer))
            return end;
    }
    return NULL;
}

/* @return the length of the words without those at their end that only lead to the value */
static size_t trim_connectives(const char *words)
{
    size_t length = strlen(words);

    for (;;) {
        size_t start = length;
        while (start > 0 && words[start - 1] != ' ')
            start--;
        if (!pcs_is_listed_word(words + start, length - start, CONNECTIVES))
            return length;
        length = start - (start > 0);
    }
}

static void name_quantity(const char *words, enum pcs_value_kind kind, char name[NAME_SIZE])
{
    const bool is_time = kind == PCS_VALUE_TIME || pcs_log_has_word(words, VERBS);
    const size_t length = is_time ? trim_connectives(words) : strlen(words);
    char timer[NAME_SIZE];

    snprintf(name, NAME_SIZE, "%.*s", (int)length, words);
    snprintf(timer, sizeof timer, "%.*s%stime", (int)length, words, length > 0 ? " " : "");
    const enum pcs_log_role role = role_of(name);
    if (pcs_log_is_duration(role) || role == PCS_LOG_ASIDE)
        return;
    if (role == PCS_LOG_STEP ? kind != PCS_VALUE_TEXT
                             : is_time && (length == 0 || words[length] || is_key(role) ||
                                           role_of(timer) != PCS_LOG_UNKNOWN))
        strcpy(name, timer);
}

/* @return the number of the label */
static int add_label(struct pcs_vocabulary *vocabulary, char *name, enum pcs_value_kind kind)
{
    int known = vocabulary->names.n;

    for (char *blank = name; (blank = strchr(blank, ' ')) != NULL;)
        *blank = '_';
    const int i = pcs_dictionary_add_text(&vocabulary->names, name);
    if (i == known) {
        struct pcs_console_label *label = PCS_PUSH(vocabulary->labels, known);
        const struct pcs_log_name read = pcs_log_name_read(name);
        *label = (struct pcs_console_label){.name = pcs_dictionary_key(&vocabulary->names, i),
                                            .role = read.role,
                                            .is_key = is_key(read.role),
                                            .has_unit = read.unit_s > 0};
        label->is_chosen = !label->is_key && pcs_log_option_may_name(vocabulary->column, name);
        label->is_time =
            label->is_chosen || pcs_log_is_duration(read.role) || read.role == PCS_LOG_VALUE;
    }
    vocabulary->labels[i].is_time |=
        kind == PCS_VALUE_TIME && vocabulary->labels[i].role == PCS_LOG_OTHER;
    return i;
}

static void read_phrase(struct pcs_vocabulary *vocabulary, const char *words,
                        enum pcs_value_kind kind, struct pcs_console_phrase *phrase)
{
    const char *key = kind == PCS_VALUE_WHOLE || kind == PCS_VALUE_TEXT ? find_key(words) : NULL;
    char name[NAME_SIZE];

    if (key) {
        snprintf(name, sizeof name, "%.*s", (int)(key - words), words);
        phrase->is_validation = pcs_log_has_word(name, PCS_VALIDATION_WORDS);
        snprintf(name, sizeof name, "%s", key);
    } else {
        name_quantity(words, kind, name);
    }
    phrase->label = add_label(vocabulary, name, kind);
}

struct pcs_console_phrase pcs_vocabulary_find(struct pcs_vocabulary *vocabulary, const char *words,
                                              enum pcs_value_kind kind)
{
    const size_t length = strlen(words);
    char spelling[PCS_PHRASE_SIZE + 1];

    memcpy(spelling, words, length + 1);
    spelling[length] = (char)kind;
    int known = vocabulary->spellings.n;
    const int i = pcs_dictionary_add(&vocabulary->spellings, spelling, length + 1);
    if (i == known) {
        PCS_PUSH(vocabulary->phrases, known)->number = i;
        read_phrase(vocabulary, words, kind, &vocabulary->phrases[i]);
    }
    return vocabulary->phrases[i];
}

void pcs_vocabulary_fini(struct pcs_vocabulary *vocabulary)
{
    pcs_dictionary_fini(&vocabulary->spellings);
    pcs_dictionary_fini(&vocabulary->names);
    free(vocabulary->phrases);
    free(vocabulary->labels);
}
