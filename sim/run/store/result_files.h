/*
 * Which files of a result folder pcollsim wrote. Only those are ever replaced or removed.
 */
#ifndef PCS_STORE_RESULT_FILES_H
#define PCS_STORE_RESULT_FILES_H

#include "sim/base/version/result_names.h"
#include "sim/scenario/scenario.h"

/** @return whether @p folder has a manifest that some release of pcollsim wrote */
bool pcs_result_files_have_manifest(const char *folder);

/** @return a file of the user's in @p folder that has the name of a result file, or NULL */
const char *pcs_result_files_find_foreign(const char *folder);

/**
 * Check that replacing the result in @p folder destroys no input of the new run.
 *
 * A run may be repeated in place from its own scenario.yaml, if that file was not edited.
 *
 * @param path           of the scenario file, or NULL
 * @param has_overrides  the scenario differs from that file
 * @return 0, or -1 with @p error
 */
int pcs_result_files_check_inputs(const char *folder, const struct pcs_scenario *scenario,
                                  const char *path, bool has_overrides, struct pcs_error *error);

/** Move everything but the result files to another directory. @return 0, or -1 with errno */
int pcs_result_files_move_others(const char *from, const char *to);

/** Remove the result files, and the directory if that leaves it empty. */
void pcs_result_files_remove(const char *folder);

#endif
