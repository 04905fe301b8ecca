/*
 * The results.csv that a sweep is about to replace, with the columns that the user added to it.
 */
#ifndef PCS_SWEEP_PREVIOUS_TABLE_H
#define PCS_SWEEP_PREVIOUS_TABLE_H

#include <stdio.h>

#include "analysis/results/policy_identity.h"
#include "analysis/summary.h"
#include "sim/base/text/dictionary.h"
#include "sim/base/text/words.h"

struct pcs_previous_table {
    bool is_ours;                 /**< it has the header of a results.csv */
    bool is_whole;                /**< all of it was read */
    bool has_other_figures;       /**< than the new table, for a run that both have */
    struct pcs_words added;       /**< the names of the user's columns in the new table */
    bool *is_used;                /**< of each of them: it has a name or a value */
    struct pcs_dictionary labels; /**< of each row: its run id, and a number if that repeats */
    struct pcs_words cells;       /**< the user's, row by row */
    int keys_n;
    struct pcs_previous_row {
        struct pcs_summary_row summary; /**< Its texts are no longer valid. */
        char digest[sizeof "sha256:" + PCS_POLICY_DIGEST_DIGITS]; /**< of its policy, or "" */
        bool is_carried; /**< its cells were written to the new table */
    } *rows;
    struct pcs_dictionary predecessors; /**< the settings of the rows of another model */
    int *predecessor_rows;              /**< of each of them; -1 if several rows have it */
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

/** Note whether a carried row has other figures than @p summary, the run's row of summary.csv. */
void pcs_previous_table_check_row(struct pcs_previous_table *table, int row, const char *summary,
                                  const char *policy_digest);

/** @return the only row of another model with the name, seed, size and values of a run; or -1 */
int pcs_previous_table_find_predecessor(const struct pcs_previous_table *table, const char *summary,
                                        const char *const *values);

/** @return whether the table may have a run that was not carried */
bool pcs_previous_table_has_other_runs(const struct pcs_previous_table *table);

/** Write the names of the user's columns, each after a comma. */
void pcs_previous_table_put_names(const struct pcs_previous_table *table, FILE *out);

/** Write the cells of a row likewise; those of row -1 are empty. */
void pcs_previous_table_put_cells(const struct pcs_previous_table *table, int row, FILE *out);

#endif
