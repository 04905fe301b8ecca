/*
 * A scenario with platform.simgrid_options runs only under plain smpirun, where the user has seen
 * the options on the command line, or with a launcher that adds them.
 */
#ifndef PCS_RUN_LAUNCH_OPTIONS_REFUSAL_H
#define PCS_RUN_LAUNCH_OPTIONS_REFUSAL_H

#include "sim/scenario/scenario.h"

/** Refuse a scenario that has this key, with the smpirun line for it if the message has room. */
enum pcs_status pcs_refuse_simgrid_options(const struct pcs_scenario *scenario,
                                           struct pcs_error *error);

/**
 * Print the refusal of a scenario that has this key, and below it a line that repeats the run.
 *
 * @param path  the scenario file, or NULL if overrides have changed the scenario
 */
void pcs_print_simgrid_options_refusal(const struct pcs_scenario *scenario, const char *path,
                                       FILE *out);

#endif
