/*
 * The data files of a scenario: traces, histograms, layer tables, gradients, schedules, platform
 * and host files. The run id covers their names only; the digest covers their contents.
 */
#ifndef PCS_SCENARIO_DATA_DIGEST_H
#define PCS_SCENARIO_DATA_DIGEST_H

#include <string.h>

#include "sim/base/version/stored_format.h"
#include "sim/scenario/scenario.h"

/** Each text is 16 hexadecimal digits, or PCS_NO_DATA. */
struct pcs_data_digest {
    char bytes[PCS_DIGEST_SIZE];  /**< of the files as they are */
    char values[PCS_DIGEST_SIZE]; /**< of what was read from them, however they were saved */
};

static inline bool pcs_data_has_files(const struct pcs_data_digest *digest)
{
    return strcmp(digest->bytes, PCS_NO_DATA) != 0;
}

/** Call @p visit for each data file until it returns nonzero. @return its last value */
int pcs_data_files_visit(const struct pcs_scenario *scenario,
                         int (*visit)(void *context, const char *path), void *context);

/** List a policy's file and the Python modules that it imports, directly or not, from its own
 *  folder or from a directory in PYTHONPATH that holds no installed packages. Blocks.
 *  @param names  an empty list, which gets the name of each file from that folder or directory */
void pcs_policy_files_find(const char *path, struct pcs_words *paths, struct pcs_words *names);

/** The SHA-256 of a file in hexadecimal digits; "" if the file is unreadable. */
struct pcs_file_hash {
    char text[65];
};

/** Hash one data file of a scenario. Blocks. */
struct pcs_file_hash pcs_data_file_hash(const struct pcs_scenario *scenario, const char *path);

/** Hash the data of a loaded scenario. Blocks. An unreadable file counts as changed. */
struct pcs_data_digest pcs_data_digest(const struct pcs_scenario *scenario);

#endif
