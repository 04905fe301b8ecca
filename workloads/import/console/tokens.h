/*
 * Where the parts of a printed line end: the prefixes of launchers, words, numbers and units.
 */
#ifndef PCS_WORKLOADS_IMPORT_CONSOLE_TOKENS_H
#define PCS_WORKLOADS_IMPORT_CONSOLE_TOKENS_H

#include <stddef.h>

#define PCS_UNIT_SIZE 16
/** These may be written without a blank before their number, as in rank3 and worker-3. */
#define PCS_NUMBERED_WORDS                                                                         \
    " rank r local_rank global_rank worker proc process gpu node step iter epoch "

static inline bool pcs_is_digit(char c)
{
    return c >= '0' && c <= '9';
}

/** Of UTF-8, only the two spellings of the prefix micro count as letters. */
static inline bool pcs_is_letter(char c)
{
    return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c == '_' || c == '\xc2' || c == '\xb5' ||
           c == '\xce' || c == '\xbc';
}

static inline const char *pcs_skip_blanks(const char *text)
{
    while (*text == ' ' || *text == '\t')
        text++;
    return text;
}

bool pcs_starts_number(const char *text);

/** @return the end of a word such as step_time, train/loss or fwd+bwd */
const char *pcs_end_of_word(const char *text);

/** Dates, times of day and lists such as 4/300 are taken whole, so that no part of them passes for
 * a number. @param text  starts a number */
const char *pcs_end_of_number(const char *text);

/** @return the end of a whole number such as 12 or 1,200 */
const char *pcs_end_of_count(const char *text);

bool pcs_is_time_unit(const char *word, size_t length);

/** Read a unit of time such as "(ms)" or "[s]". @return its end, or NULL if there is none */
const char *pcs_read_bracketed_unit(const char *text, char unit[PCS_UNIT_SIZE]);

/** @param list  of words that each have a blank on both sides
 *  @return whether the list has the word, ignoring case */
bool pcs_is_listed_word(const char *word, size_t length, const char *list);

/** Remove colour codes and other control characters, in place. */
void pcs_console_clean(char *text);

/** Positions in a line; NULL where it has no such prefix. */
struct pcs_console_prefix {
    const char *task;       /**< the number that srun, Open MPI or MPICH prints */
    const char *local_rank; /**< the number that torchrun prints */
    const char *host;       /**< the name that pdsh prints, if its length is not 0 */
    size_t host_length;
    const char *end; /**< where the script's own text starts */
};

struct pcs_console_prefix pcs_console_find_prefix(const char *text);

#endif
