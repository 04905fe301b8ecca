/*
 * The labelled values in one line of console output, such as "[rank3]: step 10/100 | time: 412 ms".
 *
 *   vocabulary.c  decides what the words before a value mean
 *   tokens.c      splits a line, and labels.c finds its values
 *   context.c     revises these values by the rest of their line
 *   detect.c      tells console output from a table
 *   lines.c       collects the lines with times, and console.c makes a table of them
 */
#ifndef PCS_WORKLOADS_IMPORT_CONSOLE_LABELS_H
#define PCS_WORKLOADS_IMPORT_CONSOLE_LABELS_H

#include <stddef.h>

#include "sim/base/text/dictionary.h"
#include "workloads/import/console/tokens.h"
#include "workloads/import/names.h"

#define PCS_PHRASE_SIZE 96
/** A value can be the name of a host. */
#define PCS_VALUE_SIZE 256

/** The same words can mean different things: "step 3" is a key, and "step 3 ms" is a time. */
enum pcs_value_kind { PCS_VALUE_WHOLE, PCS_VALUE_FRACTION, PCS_VALUE_TIME, PCS_VALUE_TEXT };

/** The name of a column. */
struct pcs_console_label {
    const char *name;
    enum pcs_log_role role;
    bool is_key;    /**< it says whose times these are, or of which step */
    bool is_time;   /**< a duration, or named by --column */
    bool is_chosen; /**< by --column */
    bool has_unit;
};

/** The words before a value. */
struct pcs_console_phrase {
    int number; /**< distinct for each spelling and kind of value */
    int label;
    bool is_validation; /**< as in "eval step" */
};

/** Set `column`, and zero the rest. */
struct pcs_vocabulary {
    const char *column; /**< the value of --column, or NULL */
    struct pcs_dictionary spellings, names;
    struct pcs_console_phrase *phrases; /**< one for each spelling */
    struct pcs_console_label *labels;   /**< one for each name */
};

/** @param words  separated by single blanks, and shorter than PCS_PHRASE_SIZE */
struct pcs_console_phrase pcs_vocabulary_find(struct pcs_vocabulary *vocabulary, const char *words,
                                              enum pcs_value_kind kind);
void pcs_vocabulary_fini(struct pcs_vocabulary *vocabulary);

#define PCS_VALIDATION_WORDS " val valid validate validation validating eval evaluation test "

/** The label of a task's number, in a line that names no rank. */
#define PCS_TASK_LABEL "procid"

struct pcs_labelled_value {
    struct pcs_console_phrase phrase;
    char text[PCS_VALUE_SIZE]; /**< with its unit, if that is one of time */
    int offset;                /**< in the line, from 1 */
    /** In the line: a word after a bare number that labels nothing; or NULL. */
    const char *last_word;
};

/** Starts zeroed, and can be reused for many lines. In the end, free() `values`. */
struct pcs_labelled_line {
    struct pcs_labelled_value *values;
    int n, room;
    int unlabelled;     /**< numbers without a label, apart from dates and times of day */
    bool has_sign;      /**< a label ends with = or : */
    bool is_validation; /**< the line is marked as in "[eval] step 3" */
    bool ends_in_value; /**< the last value may have been cut off with the line */
    int reversed;       /**< the offset of a time that comes before its label, or 0 */
    bool has_time_unit, has_time_fraction; /**< in any of its times */
};

/** @param text  a clean line, without its end */
void pcs_labelled_line_read(struct pcs_labelled_line *line, struct pcs_vocabulary *vocabulary,
                            const char *text);

/** The last step of reading a line, once all values of its @p text are known. */
void pcs_labelled_line_revise(struct pcs_labelled_line *line, struct pcs_vocabulary *vocabulary,
                              const char *text);

#endif
