/*
 * `pcollsim run --bracket`: what a scenario's figures are between.
 */
#ifndef PCS_CLI_BRACKET_H
#define PCS_CLI_BRACKET_H

#include <stdbool.h>

#include "sim/base/system/path.h"
#include "sim/run/execute.h"
#include "sim/scenario/network/network_notes.h"

#define PCS_BRACKET_RUNS 2

/** @return whether the scenario's model has two kinds of routing */
bool pcs_bracket_applies(const struct pcs_scenario *scenario);

/** @return FOLDER-spread or FOLDER-static for run 0, and FOLDER-minimal or FOLDER-adaptive for run
 * 1 */
struct pcs_file_path pcs_bracket_folder(const struct pcs_scenario *scenario, const char *folder,
                                        size_t run);

/** Simulate a scenario on both renderings of aries, or with both routings of a fat tree, and print
 *  their figures side by side. Blocks. If @p how has a folder, each run writes its
 *  pcs_bracket_folder().
 *  @return an exit code, after a message */
int pcs_bracket_run(const struct pcs_execution *how, bool is_quiet);

/** Judge the network keys of such a scenario in both runs. */
void pcs_bracket_add_notes(const struct pcs_scenario *scenario, struct pcs_network_notes *notes);

#endif
