/*
 * The rows, cells and flat keys that earlier releases stored.
 */
#ifndef PCS_MIGRATE_ROWS_H
#define PCS_MIGRATE_ROWS_H

#include <stdbool.h>

#include "sim/base/text/failure.h"
#include "sim/base/yaml/yaml_keys.h"

/** A line of a row file without attributes has this format, and at least so many fields. */
#define PCS_UNMARKED_ROW_FORMAT 1
#define PCS_ROW_FIELDS_MIN 26

/** A regular expression for the results.csv that release 0.1.0 wrote without a finished run. */
#define PCS_EMPTY_TABLE "^[^\n]*,run_id\n$"

/** Releases up to 1.1.0 stored no cause of a failure. @param stored  PCS_FAILURES in that case */
enum pcs_failure pcs_migrate_cause(enum pcs_failure stored, const char *reason);

/** Remove the quotes of YAML, which releases up to 1.6.0 kept in the value of a varied key. */
void pcs_migrate_cell(char *text);

/** Release 0.1.0 spelled a quorum as `candidates` and `trigger` instead of `drawn` and `arrivals`.
 *  @return the value of one of these keys in a run that has the other spelling, or NULL */
const char *pcs_migrate_quorum_key(const struct pcs_yaml_keys *keys, const char *path);

#endif
