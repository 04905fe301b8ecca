/*
 * The tables that a comparison holds in memory, as the files that a scenario can name. Another
 * process needs them: smpirun's ranks, or a later `pcollsim run` of an exported scenario.
 */
#ifndef PCS_COMPARE_INPUT_FILES_H
#define PCS_COMPARE_INPUT_FILES_H

#include "sim/base/text/words.h"
#include "sim/scenario/scenario.h"

/** The first line of these files and of exported scenarios, by which they are recognised. */
#define PCS_COMPARE_FILE_MARK "# Written by pcollsim compare"

#define PCS_INPUT_FILES_MAX 3

struct pcs_input_file {
    const char *purpose;                        /**< "times", "pauses" or "buckets" */
    int (*write)(const void *table, FILE *out); /**< returns 0, or -1 with errno */
    const void *table;
    char **name; /**< the member of the scenario that must name the file */
};

/** Find the tables of @p scenario that have no file yet. @return their number */
int pcs_input_files_find(struct pcs_scenario *scenario,
                         struct pcs_input_file files[PCS_INPUT_FILES_MAX]);

/**
 * Write those tables to temporary files. Blocks.
 *
 * @param paths  receives their paths, which the scenario borrows; to be removed whatever the result
 * @return 0, or -1 with @p error
 */
int pcs_input_files_create(struct pcs_scenario *scenario, struct pcs_words *paths,
                           struct pcs_error *error);
void pcs_input_files_remove(struct pcs_words *paths);

#endif
