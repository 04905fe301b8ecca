/*
 * The operand of `pcollsim sweep`: a file, a shipped name or a sweep folder.
 */
#ifndef PCS_CLI_SWEEP_OPERAND_H
#define PCS_CLI_SWEEP_OPERAND_H

#include "sim/cli/sweep/options.h"

/**
 * Find the sweep file. A sweep folder also supplies the defaults of -o and --machine, so this comes
 * before pcs_sweep_options_check().
 *
 * @param path  set to the file or to NULL; to free() whatever the result
 * @return an exit code, after a message
 */
int pcs_sweep_operand_find(const char *operand, struct pcs_sweep_options *options, char **path);

struct pcs_plan;

/** Say so if a shipped sweep hides a folder of the user's. */
void pcs_sweep_operand_note_hidden(const struct pcs_plan *plan,
                                   const struct pcs_sweep_options *options);

#endif
