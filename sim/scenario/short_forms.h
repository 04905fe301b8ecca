/*
 * A name in place of the section `platform`, and a time in place of a constant delay model. Both
 * are replaced by their long forms, so overrides reach into them and run ids are the same.
 */
#ifndef PCS_SCENARIO_SHORT_FORMS_H
#define PCS_SCENARIO_SHORT_FORMS_H

#include "sim/base/yaml/yaml.h"

/** Expand those of a scenario. Blocks. */
void pcs_short_forms_expand(struct pcs_document *document, struct pcs_node *root);

/** Expand the delay model at @p link and those inside it. */
void pcs_short_forms_expand_model(struct pcs_document *document, struct pcs_node **link);

#endif
