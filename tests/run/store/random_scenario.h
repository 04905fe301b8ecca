/*
 * Small legal scenarios, drawn from the table of keys and the table of distributions. A new key of
 * a known type is drawn without a change here.
 */
#ifndef PCS_TESTS_STORE_RANDOM_SCENARIO_H
#define PCS_TESTS_STORE_RANDOM_SCENARIO_H

#include "sim/base/text/words.h"
#include "sim/scenario/keys/key.h"

/** Write the data files that drawn scenarios name into the current directory. */
void random_scenario_write_files(void);

/** @return false for platform.simgrid_options, with which no machine runs a scenario, and for
 * collective.policy, which needs a program; tests/run/policy draws random ones */
bool random_scenario_can_draw(const struct pcs_key *key);

/** @param settings  receives the "KEY=VALUE" of which the scenario consists */
void random_scenario(unsigned seed, struct pcs_scenario *scenario, struct pcs_words *settings);

#endif
