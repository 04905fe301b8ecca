/*
 * The names of network models and presets as people type them: "H100", "h100_ndr" and "H100-NDR"
 * all mean h100-ndr. The functions block. Those that return `char *` return a text to free().
 */
#ifndef PCS_SCENARIO_NETWORK_CLUSTER_NAME_H
#define PCS_SCENARIO_NETWORK_CLUSTER_NAME_H

#include "sim/base/text/words.h"

/** Append the names of all presets: those in $PCOLLSIM_SPECS if it is set, or the shipped ones. */
void pcs_cluster_list_presets(struct pcs_words *names);

/** @return the path of the preset that @p typed means; the file need not exist */
char *pcs_cluster_preset_file(const char *typed);

/** @return the model that @p typed spells, or the only preset whose first words it spells;
 *  otherwise a copy of @p typed */
char *pcs_cluster_name(const char *typed);

/** @return the key of `platform:` that such a name is a value of, "model" or "preset" */
const char *pcs_cluster_key(const char *name);

/** @return the section `platform` of a scenario for a model, a preset or a spec file */
char *pcs_cluster_yaml(const char *typed);

#endif
