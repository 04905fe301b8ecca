/*
 * The list of a combination's settings that had no effect, and the notes on those that an override
 * replaced.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_LOST_SETTINGS_H
#define PCS_SCENARIO_SWEEP_FILE_LOST_SETTINGS_H

#include "sim/scenario/sweep_file/combination.h"

/** Append a copy of @p loss, unless the list has its message. */
void pcs_lost_settings_add(struct pcs_document *document, struct pcs_loss **list,
                           struct pcs_loss loss);

/** After loading, add the keys and overrides that others have replaced. */
void pcs_lost_settings_add_replaced(struct pcs_combination *combination,
                                    struct pcs_scenario *scenario);

#endif
