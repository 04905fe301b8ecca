/*
 * Loading a stored scenario to look at its values, and not to run it. Its data files are not
 * opened, so it has no tables, and the rules between its keys are not checked. `steps` and `warmup`
 * keep the unit of their keys.
 */
#ifndef PCS_SCENARIO_INSPECT_H
#define PCS_SCENARIO_INSPECT_H

#include "sim/scenario/keys/key.h"

/** Mark a stored scenario, or a value for one, so that its files need not exist. The nodes lose
 * their places. */
void pcs_inspect_omit_files(struct pcs_node *node);

/** Parse and mark such a text. @return NULL if it is no YAML */
struct pcs_node *pcs_inspect_parse(struct pcs_document *document, const char *text);

/**
 * Load a whole scenario, with the defaults of the release that stored it.
 *
 * @param root  a marked tree, perhaps with overrides; it is changed
 * @return false if a key is missing, is wrong or does not apply
 */
bool pcs_inspect_whole(struct pcs_document *document, struct pcs_node *root,
                       struct pcs_scenario *scenario);

/** Read those keys of a part of a scenario that are valid. The others stay zero, but for what the
 * kind does with late ranks and what it averages. An unknown kind is taken for a quorum, which
 * accepts the most keys. */
struct pcs_scenario pcs_inspect_part(struct pcs_document *document, struct pcs_node *root);

#endif
