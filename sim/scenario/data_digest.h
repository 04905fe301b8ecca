/*
 * The data files of a scenario: traces, histograms, layer tables, gradients, platform and host
 * files. The run id covers their names only; the digest covers their contents.
 */
#ifndef PCS_SCENARIO_DATA_DIGEST_H
#define PCS_SCENARIO_DATA_DIGEST_H

#include "sim/scenario/scenario.h"

/** The digest of a scenario that reads no data file. */
#define PCS_NO_DATA "none"

struct pcs_data_digest {
    char text[17]; /**< 16 hexadecimal digits, or PCS_NO_DATA */
};

/** Call @p visit for each data file until it returns nonzero. @return its last value */
int pcs_data_files_visit(const struct pcs_scenario *scenario,
                         int (*visit)(void *context, const char *path), void *context);

/** Hash the current contents of the data files. Blocks. An unreadable file counts as changed. */
struct pcs_data_digest pcs_data_digest(const struct pcs_scenario *scenario);

#endif
