/*
 * Which times a rank draws after it has skipped steps: those of its step, or its next ones.
 */
#ifndef PCS_SCENARIO_SKIPPED_TIMES_H
#define PCS_SCENARIO_SKIPPED_TIMES_H

#include "sim/base/text/words.h"
#include "sim/scenario/scenario.h"

/** @return whether a skipped step uses up its times. Every machine must follow this. */
bool pcs_skips_times(const struct pcs_scenario *scenario);

/** Add a notice if a rank that skips falls behind in a model that depends on the step. */
void pcs_scenario_note_skipped_times(const struct pcs_scenario *scenario, struct pcs_words *notes);

#endif
