/*
 * The key platform.simgrid_options: the options of SimGrid with which a run was made.
 *
 * The key only records them. Some options load code or write files, so a scenario file never passes
 * them on to SimGrid.
 */
#ifndef PCS_SCENARIO_SIMGRID_OPTIONS_H
#define PCS_SCENARIO_SIMGRID_OPTIONS_H

#include "platforms/simgrid/simgrid_options.h"

/** Both members are NULL if there are no options. */
struct pcs_simgrid_options {
    char *text;   /**< the result of pcs_simgrid_options_join() */
    char *origin; /**< the file, line and key that gave them, to begin a message with; or NULL */
};

struct pcs_scenario;

/** Record that the launcher adds the options @p text. */
void pcs_simgrid_options_adopt(struct pcs_scenario *scenario, const char *text);

/** The same, unless the scenario states other ones. @param config  the platform's settings */
void pcs_simgrid_options_expect(struct pcs_scenario *scenario, const char *text,
                                const struct pcs_words *config);

/** @return whether a run would need options on smpirun's command line */
bool pcs_simgrid_options_need_passing(const struct pcs_scenario *scenario);

#endif
