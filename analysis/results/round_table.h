/*
 * The rows of rounds.csv in memory, joined with the calls of steps.csv as those are read.
 */
#ifndef PCS_ANALYSIS_ROUND_TABLE_H
#define PCS_ANALYSIS_ROUND_TABLE_H

#include "analysis/results/run.h"

/** What a rank contributed to a round: nothing, only older gradients, or that step's gradient. */
enum pcs_contribution { PCS_GAVE_NULL, PCS_GAVE_STALE, PCS_GAVE_FRESH, PCS_CONTRIBUTIONS };

struct pcs_round_entry {
    struct pcs_round_row row;
    int arrived;                        /**< ranks that had called when the round started */
    enum pcs_contribution contribution; /**< of the rank whose calls are being added */
};

struct pcs_round_table {
    struct pcs_round_entry *items; /**< ordered by round, then by bucket */
    size_t n;
};

/** Read all rounds; the table is empty if the run has no rounds.csv. It must be released whatever
 *  the result. @return 0, or -1 with the error filled */
int pcs_round_table_read(const struct pcs_run *run, struct pcs_round_table *table,
                         struct pcs_error *error);
void pcs_round_table_fini(struct pcs_round_table *table);

/** Count a call of the current rank. Skipped steps are no calls. */
void pcs_round_table_add_call(struct pcs_round_table *table, const struct pcs_step_row *call);

/** Reset the contributions before the calls of another rank are added. */
void pcs_round_table_next_rank(struct pcs_round_table *table);

#endif
