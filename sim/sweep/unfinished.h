/*
 * Sweeps that are interrupted or still running. The file `sweep-pending` lists their runs, so that
 * the finished ones can be read without the sweep file. It is removed when results.csv is complete.
 */
#ifndef PCS_SWEEP_UNFINISHED_H
#define PCS_SWEEP_UNFINISHED_H

#include <stdio.h>

#include "sim/base/text/error.h"
#include "sim/base/text/notice.h"
#include "sim/run/results/simulator.h"

struct pcs_plan;

/** If an unfinished sweep in the folder has results that the plan lacks, keep their table. */
enum pcs_status pcs_sweep_keep_unfinished(const struct pcs_plan *plan, const char *folder,
                                          const struct pcs_notices *notices,
                                          struct pcs_error *error);

/** Do that, and record the runs of a sweep before it starts. */
enum pcs_status pcs_sweep_mark_unfinished(const struct pcs_plan *plan, const char *folder,
                                          const struct pcs_notices *notices,
                                          struct pcs_error *error);
void pcs_sweep_mark_finished(const char *folder);

/** @return whether @p folder holds a sweep whose results.csv is missing or out of date */
bool pcs_sweep_is_unfinished(const char *folder);

/** @param machine  set only if the unfinished sweep was given one
 *  @return whether the folder lists the runs of such a sweep */
bool pcs_sweep_unfinished_machine(const char *folder, enum pcs_simulator *machine);

/** Write the table that a report would read, unless that is results.csv. Blocks. */
enum pcs_status pcs_sweep_collect_unmatched(const char *folder, const struct pcs_notices *notices,
                                            struct pcs_error *error);

/**
 * Print the finished runs of an unfinished sweep in the form of results.csv. A notice gives their
 * number. It is an error if it has neither runs nor an earlier table.
 *
 * @return 1; 0 if nothing is newer than results.csv, if there is one; or -1 with @p error
 */
int pcs_sweep_print_unfinished(const char *folder, FILE *out, const struct pcs_notices *notices,
                               struct pcs_error *error);

#endif
