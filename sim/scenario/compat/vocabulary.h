/*
 * Tells from the keys and values of a scenario which release it may have been written for.
 */
#ifndef PCS_COMPAT_VOCABULARY_H
#define PCS_COMPAT_VOCABULARY_H

#include "sim/base/yaml/yaml.h"

/** @return whether release 0.1.0 knew every key, the kind and the network model of a scenario */
bool pcs_compat_fits_format_0(const struct pcs_node *root);

/** @return a key of the scenario that 0.1.0 accepted and 1.0.0 refused, or NULL */
const char *pcs_compat_find_format_0_key(const struct pcs_node *root);

/** @return the default schedule of 0.1.0 for the scenario's kind; NULL if the kind had none */
const char *pcs_compat_format_0_schedule(const struct pcs_node *root);

#endif
