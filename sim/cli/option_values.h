/*
 * Readers for the values of options that several commands have. Those that return int return an
 * exit code, after a message.
 */
#ifndef PCS_CLI_OPTION_VALUES_H
#define PCS_CLI_OPTION_VALUES_H

#include "sim/base/text/words.h"
#include "sim/cli/command.h"
#include "sim/run/simulate.h"

/** Read the argument of --machine. */
int pcs_machine_option(const struct pcs_usage *usage, const char *name,
                       enum pcs_simulator *machine);

/** Read the argument of --time-limit, which may be NULL. */
int pcs_time_limit_option(const struct pcs_usage *usage, const char *text, double *seconds);

/** Read the size @p text of the option @p name. @p bytes is left unchanged if @p text is NULL. */
int pcs_size_option(const struct pcs_usage *usage, const char *name, const char *text,
                    uint64_t *bytes);

/** Print a note if @p text, which may be NULL, is a size that could have been meant in bits. */
void pcs_size_option_note(const struct pcs_usage *usage, const char *name, const char *text);

/** Append the scenario overrides of --platform, which may be NULL, and then those of --set. */
void pcs_override_options(const char *platform, const struct pcs_option_list *set,
                          struct pcs_words *overrides);

#endif
