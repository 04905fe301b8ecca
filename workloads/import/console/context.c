/*
 * Revises the values of a scanned line by their context, which only the whole line shows.
 */
#include <stdcountof.h>
#include <string.h>

#include "workloads/import/console/labels.h"

#define DIGITS "0123456789"

/* In "compute 0.31s | data 32 samples", the last word is a unit, and the number is no time. In
 * "compute 0.31 data 0.02 done", nothing sets the number apart from the times. */
static void keep_other_units(struct pcs_labelled_line *line,
                             const struct pcs_vocabulary *vocabulary)
{
    for (int i = 0; i < line->n; i++) {
        struct pcs_labelled_value *value = &line->values[i];
        const struct pcs_console_label label = vocabulary->labels[value->phrase.label];
        const size_t length = strlen(value->text);
        const bool is_whole = strspn(value->text, DIGITS) == length;
        if (!value->last_word || !(line->has_time_unit || (is_whole && line->has_time_fraction)) ||
            label.has_unit || label.is_chosen || pcs_log_names_time(label.name) ||
            pcs_log_is_bare_pass(label.name))
            continue;
        const size_t word = (size_t)(pcs_end_of_word(value->last_word) - value->last_word);
        if (length + word < sizeof value->text)
            strncat(value->text, value->last_word, word);
    }
}

/* In "[allreduce] step 3 took 14 ms", a word elsewhere says what the line's only time is. */
static void name_lone_time(struct pcs_labelled_line *line, struct pcs_vocabulary *vocabulary,
                           const char *text)
{
    static const char *const stems[] = {"reduce", "gather", "alltoall", "broadcast", "barrier",
                                        "synced", "wait",   "forward",  "backward"};
    struct pcs_labelled_value *lone = NULL;
    char lower[PCS_LOG_NAME_SIZE] = "";
    int times = 0;

    for (struct pcs_labelled_value *v = line->values; v < line->values + line->n; v++) {
        const char *unit = pcs_skip_blanks(v->text + strspn(v->text, DIGITS ".,e+-"));
        times += vocabulary->labels[v->phrase.label].is_time &&
                 (!*unit || pcs_is_time_unit(unit, strlen(unit)));
        lone = vocabulary->labels[v->phrase.label].role == PCS_LOG_WHOLE ? v : lone;
    }
    for (size_t i = 0; lone && times == 1 && i + 1 < sizeof lower && text[i]; i++)
        lower[i] = (char)(text[i] | 0x20);
    for (size_t i = 0; *lower && i < countof(stems); i++) {
        const char *found = strstr(lower, stems[i]), *word = found ? text + (found - lower) : NULL;
        while (word && word > text && pcs_is_letter(word[-1]))
            word--;
        if (word && (word == text || word[-1] != '=') && *pcs_end_of_word(word) != '=' &&
            strcmp(vocabulary->labels[lone->phrase.label].name, "time") == 0) {
            const size_t length = (size_t)(pcs_end_of_word(word) - word);
            char name[PCS_PHRASE_SIZE] = "";
            memcpy(name, word, length + 1 < sizeof name ? length : 0);
            lone->phrase = pcs_vocabulary_find(vocabulary, name, PCS_VALUE_TIME);
        }
    }
}

void pcs_labelled_line_revise(struct pcs_labelled_line *line, struct pcs_vocabulary *vocabulary,
                              const char *text)
{
    keep_other_units(line, vocabulary);
    name_lone_time(line, vocabulary, text);
}
