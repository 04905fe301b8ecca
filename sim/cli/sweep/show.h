/*
 * The modes of `pcollsim sweep` that simulate nothing. Each returns an exit code, after a message.
 */
#ifndef PCS_CLI_SWEEP_SHOW_H
#define PCS_CLI_SWEEP_SHOW_H

#include "sim/cli/sweep/options.h"
#include "sim/sweep/plan.h"

/** --list */
int pcs_sweep_show_list(const struct pcs_plan *plan, bool has_states);

/** --scenario ID */
int pcs_sweep_show_scenario(const struct pcs_plan *plan, const char *id);

/** --dry-run: write scenarios/ID.yaml for each selected run, and print the command that runs it. */
int pcs_sweep_show_commands(const struct pcs_plan *plan, const struct pcs_sweep_options *options);

/** Print the error of a plan that has refused a combination, and the settings of that one. */
int pcs_sweep_show_refused(const struct pcs_plan *plan, const struct pcs_error *error);

#endif
