/*
 * A sweep as one file that needs neither its scenario file nor the options of its command.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_STANDALONE_H
#define PCS_SCENARIO_SWEEP_FILE_STANDALONE_H

#include "sim/scenario/sweep_file/sweep.h"

/**
 * The scenario is inline, `name` and `format` are explicit, and the overrides are under `set`,
 * where they can be weaker. pcs_sweep_check_same_runs() tells whether that matters. Blocks.
 *
 * @param directory  the canonical path of the directory in which the file will be
 * @return the text of the file, to free(); or NULL with @p error
 */
char *pcs_sweep_standalone_text(const struct pcs_sweep *sweep, const char *directory,
                                struct pcs_error *error);

/** @return what that file has for a @p name that is relative to the directory @p start. It is
 *  absolute if the named file is unlikely to move with @p directory. Blocks. */
struct pcs_file_path pcs_sweep_stored_name(const char *directory, const char *start,
                                           const char *name);

#endif
