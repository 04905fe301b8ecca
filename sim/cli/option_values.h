/*
 * Readers for the values of options that several commands have. Each returns an exit code, after a
 * message.
 */
#ifndef PCS_CLI_OPTION_VALUES_H
#define PCS_CLI_OPTION_VALUES_H

#include "sim/app/simulate.h"
#include "sim/cli/command.h"

/** Read the argument of --machine. */
int pcs_machine_option(const struct pcs_usage *usage, const char *name,
                       enum pcs_simulator *machine);

/** Read the argument of --time-limit, which may be NULL. */
int pcs_time_limit_option(const struct pcs_usage *usage, const char *text, double *seconds);

#endif
