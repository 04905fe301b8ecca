/*
 * Sweep folders of all releases, read as stored runs with today's ids.
 *
 * Format 0 has scenarios/ID.yaml, a result folder runs/ID for each finished run and a file
 * failed/ID for each failure. Format 1 has row files only. Format 2 has row files and may have
 * runs/ and scenarios/ as well.
 */
#ifndef PCS_SWEEP_SWEEP_FOLDER_H
#define PCS_SWEEP_SWEEP_FOLDER_H

#include "sim/run/store/stored_run.h"
#include "sim/scenario/scenario.h"

/** The first line of each scenarios/ID.yaml since format 2, which tells it from one of format 0. */
#define PCS_SWEEP_SCENARIO_MARK "# One run of a pcollsim sweep.\n"

/**
 * @return whether the runs in a sweep folder have the scenario defaults of release 0.1.0: that
 *         release began the folder, and release 1.0.0 has not repeated the runs with its own
 */
bool pcs_sweep_folder_is_format_0(const char *folder);

/** Give @p take every run of a sweep folder; result folders come last. Blocks.
 *  @return as pcs_stored_rows_read() */
enum pcs_status pcs_sweep_folder_read(const char *folder, pcs_stored_run_function *take,
                                      void *context, struct pcs_error *error);

/** Give a scenario the schedule that `auto` chose in release 1.0.0, which is part of the ids that
 *  this release stored. @return whether that changed the scenario */
bool pcs_scenario_restore_format_1_schedule(struct pcs_scenario *scenario);

#endif
