/*
 * The results.csv that a sweep is about to replace, with the columns that the user added to it.
 */
#ifndef PCS_SWEEP_PREVIOUS_TABLE_H
#define PCS_SWEEP_PREVIOUS_TABLE_H

#include <stdio.h>

#include "sim/text/dictionary.h"
#include "sim/text/words.h"

struct pcs_previous_table {
    bool is_ours;                 /**< it has the header of a results.csv */
    bool is_whole;                /**< all of it was read */
    struct pcs_words added;       /**< the names of the user's columns */
    struct pcs_dictionary labels; /**< of each row: its run id, and a number if that repeats */
    struct pcs_words cells;       /**< the user's, row by row */
    bool *is_carried;             /**< of each row: its cells were written to the new table */
};

/** Read as much of the file as possible. Blocks.
 *  @param keys  that the sweep varies, wherever the user has moved their columns */
void pcs_previous_table_read(struct pcs_previous_table *table, const char *path,
                             const char *const *keys, int keys_n);
void pcs_previous_table_fini(struct pcs_previous_table *table);

/** @return the first row of this run that is not carried yet, which it then is; or -1 */
int pcs_previous_table_carry(struct pcs_previous_table *table, const char *run_id);

/** @return whether something that the user wrote may be in no carried row */
bool pcs_previous_table_has_rest(const struct pcs_previous_table *table);

/** Write the names of the user's columns, each after a comma. */
void pcs_previous_table_put_names(const struct pcs_previous_table *table, FILE *out);

/** Write the cells of a row likewise; those of row -1 are empty. */
void pcs_previous_table_put_cells(const struct pcs_previous_table *table, int row, FILE *out);

#endif
