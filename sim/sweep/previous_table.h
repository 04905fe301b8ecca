/*
 * The results.csv that a sweep is about to replace, with the columns that the user added to it.
 */
#ifndef PCS_SWEEP_PREVIOUS_TABLE_H
#define PCS_SWEEP_PREVIOUS_TABLE_H

#include <stdio.h>

#include "sim/base/text/dictionary.h"
#include "sim/base/text/words.h"

struct pcs_previous_table {
    bool is_ours;                 /**< it has the header of a results.csv */
    bool is_whole;                /**< all of it was read */
    bool has_other_changes;       /**< the user wrote something outside the added columns */
    struct pcs_words added;       /**< the names of the user's columns */
    bool *is_used;                /**< of each of them: it has a name or a value */
    struct pcs_dictionary labels; /**< of each row: its run id, and a number if that repeats */
    struct pcs_words cells;       /**< the user's, row by row */
    struct pcs_words settings;    /**< the name and the values of the varied keys, row by row */
    int keys_n;
    int digest_key; /**< which of them is the digest of a policy, or -1 */
    struct pcs_previous_row {
        bool has_dropped_cell; /**< it has a value in a column that the new table lacks */
        double sim_time_s, rounding_s;
    } *rows;
    struct pcs_dictionary predecessors; /**< the settings of the rows of another model */
    int *predecessor_rows;              /**< of each of them; -1 if several rows have it */
    bool *is_carried;                   /**< of each row: its cells were written to the new table */
};

/** What the new table holds. */
struct pcs_next_table {
    const char *const *keys; /**< that the sweep varies */
    int keys_n;
    const char *header; /**< its columns, each between two commas */
};

/** Read as much of the file as possible. Blocks.
 *  @param next  NULL if only the rows are of interest */
void pcs_previous_table_read(struct pcs_previous_table *table, const char *path,
                             const struct pcs_next_table *next);
void pcs_previous_table_fini(struct pcs_previous_table *table);

/** @return the first row of this run that is not carried yet, which it then is; or -1 */
int pcs_previous_table_carry(struct pcs_previous_table *table, const char *run_id);

/** Note whether a carried row loses a cell, its figures, or a text in place of a setting.
 *  @param summary  the run's row of summary.csv, which starts with its name */
void pcs_previous_table_check_row(struct pcs_previous_table *table, int row, const char *summary,
                                  const char *const *values);

/** @return the only row of another model with the name, seed, size and values of a run; or -1 */
int pcs_previous_table_find_predecessor(const struct pcs_previous_table *table, const char *summary,
                                        const char *const *values);

/** @return whether the table may have a run that was not carried */
bool pcs_previous_table_has_other_runs(const struct pcs_previous_table *table);

/** @return whether a row, a figure or something of the user's may be missing from the new table */
bool pcs_previous_table_has_rest(const struct pcs_previous_table *table);

/** Write the names of the user's columns, each after a comma. */
void pcs_previous_table_put_names(const struct pcs_previous_table *table, FILE *out);

/** Write the cells of a row likewise; those of row -1 are empty. */
void pcs_previous_table_put_cells(const struct pcs_previous_table *table, int row, FILE *out);

#endif
