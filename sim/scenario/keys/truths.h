/*
 * YAML has three spellings of each boolean, such as true, True and TRUE. They are equal only in the
 * keys that take a boolean, so a scenario or a file can still be named True.
 */
#ifndef PCS_SCENARIO_KEYS_TRUTHS_H
#define PCS_SCENARIO_KEYS_TRUTHS_H

#include "sim/scenario/keys/key.h"

/** @return "true" or "false" if @p text spells that value of @p key; otherwise @p text */
const char *pcs_truth_spelling(const struct pcs_key *key, const char *text);

/** Write the booleans below @p settings in lower case. It maps keys or sections to values or lists
 *  of values, is a list of such mappings, or is NULL. */
void pcs_truths_respell(const struct pcs_node *settings);

#endif
