/*
 * Lists of SimGrid's options, as smpirun takes them after --cfg= and a platform file in <config>.
 */
#ifndef PCS_PLATFORMS_SIMGRID_SIMGRID_OPTIONS_H
#define PCS_PLATFORMS_SIMGRID_SIMGRID_OPTIONS_H

#include "sim/base/text/error.h"
#include "sim/base/text/words.h"

/** The key under which a run has those of its options that can change times. */
#define PCS_SIMGRID_OPTIONS_KEY "platform.simgrid_options"

/** Every run has this setting unless its user states the option, because SimGrid's own default
 *  overloads links. */
#define PCS_SIMGRID_UPDATE "network/optim"
#define PCS_SIMGRID_FULL_UPDATE PCS_SIMGRID_UPDATE ":Full"

/**
 * Add the options in @p text to a list of words NAME:VALUE, which stays sorted by name. As in
 * SimGrid, blanks and commas separate options, and a later value replaces an earlier one.
 *
 * @return whether each word of the text has the form NAME:VALUE
 */
bool pcs_simgrid_options_add(struct pcs_words *options, const char *text);

/** @return the value of the option @p name in the list, or NULL */
const char *pcs_simgrid_options_find(const struct pcs_words *options, const char *name);

/** @return the options with a blank between them, to free() */
char *pcs_simgrid_options_join(const struct pcs_words *options);

/** The same for those options that can change times, given the platform's settings @p config. */
char *pcs_simgrid_options_join_effective(const struct pcs_words *options,
                                         const struct pcs_words *config);

/** The same without two options that a result folder needs no record of: the rank program demands
 *  one value of smpi/simulate-computation, and the scenario has the allreduce as its schedule. */
char *pcs_simgrid_options_join_stored(const struct pcs_words *options,
                                      const struct pcs_words *config);

/**
 * Append the settings of a platform file as words NAME:VALUE, in the order of the file. SimGrid
 * uses the first value of a name. A platform in a shared library has no settings. Blocks.
 *
 * @return 0, or -1 with @p error
 */
int pcs_simgrid_options_read(const char *path, struct pcs_words *config, struct pcs_error *error);

#endif
