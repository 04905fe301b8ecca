/*
 * The key platform.simgrid_options: the options of SimGrid with which a run was made.
 *
 * The key only records them. Some options load code or write files, so a scenario file never passes
 * them on to SimGrid.
 */
#ifndef PCS_SCENARIO_SIMGRID_OPTIONS_H
#define PCS_SCENARIO_SIMGRID_OPTIONS_H

#include "sim/base/text/words.h"

#define PCS_SIMGRID_OPTIONS_KEY "platform.simgrid_options"

/** Both members are NULL if there are no options. */
struct pcs_simgrid_options {
    char *text;   /**< the result of pcs_simgrid_options_join() */
    char *origin; /**< the file, line and key that gave them, to begin a message with; or NULL */
};

/**
 * Add the options in @p text to a list of words NAME:VALUE, which stays sorted by name. As in
 * SimGrid, blanks and commas separate options, and a later value replaces an earlier one.
 *
 * @return whether each word of the text has the form NAME:VALUE
 */
bool pcs_simgrid_options_add(struct pcs_words *options, const char *text);

/** @return the value of @p option if it has this name, and otherwise NULL */
const char *pcs_simgrid_option_value(const char *option, const char *name);

/** @return the value of the option @p name in the list, or NULL */
const char *pcs_simgrid_options_find(const struct pcs_words *options, const char *name);

/** @return the options with a blank between them, to free(); NULL without memory */
char *pcs_simgrid_options_join(const struct pcs_words *options);

#endif
