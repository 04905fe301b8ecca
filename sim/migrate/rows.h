/*
 * The rows and flat keys that earlier releases stored.
 */
#ifndef PCS_MIGRATE_ROWS_H
#define PCS_MIGRATE_ROWS_H

#include "sim/base/yaml/cell_quotes.h"
#include "sim/base/yaml/yaml_keys.h"

/** A line of a row file without attributes has this format, and at least so many fields. */
#define PCS_UNMARKED_ROW_FORMAT 1
#define PCS_ROW_FIELDS_MIN 26

/** Release 0.1.0 had no other machine, so the runs of its format stand for the default one. */
#define PCS_FORMAT_OF_SMPI 0

/** A regular expression for the results.csv that release 0.1.0 wrote without a finished run. */
#define PCS_EMPTY_TABLE "^[^\n]*,run_id\n$"

/** Releases up to 1.6.0 stored a varied value with the quotes that it had in YAML. */
static inline void pcs_migrate_cell(char *cell)
{
    pcs_cell_drop_quotes(cell);
}

/** Rows before release 1.4.0 lack `metrics_revision`. Their time to a target is that at which the
 * run stopped, and their throughput and caveats follow other rules. */
#define PCS_FIRST_METRICS_REVISION 1

/** Earlier releases than this one searched for an automatic compute limit in so many first steps
 *  of the run itself. These dropped nothing, and the column compute_dropped leaves them out. */
#define PCS_FIRST_EARLY_LIMIT_RELEASE 20100
#define PCS_LIMIT_WARMUP 50

/**
 * @param release  that stored the run, or 0
 * @param network_revision, metrics_revision  these cells of its summary; negative if it lacks them
 * @return a number that is equal for runs whose figures can be compared
 */
int pcs_release_model(int release, int64_t network_revision, int64_t metrics_revision);

/** Release 0.1.0 spelled a quorum as `candidates` and `trigger` instead of `drawn` and `arrivals`.
 *  @return the value of one of today's keys in a run that has that spelling, or NULL */
const char *pcs_migrate_quorum_key(const struct pcs_yaml_keys *keys, const char *path);

#endif
