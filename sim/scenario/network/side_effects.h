/*
 * Notices about keys that do something else than they say.
 */
#ifndef PCS_SCENARIO_NETWORK_SIDE_EFFECTS_H
#define PCS_SCENARIO_NETWORK_SIDE_EFFECTS_H

#include "sim/scenario/network/network_notes.h"

/** Add the notices on the schedule and the scale. Blocks. */
void pcs_side_effects_note_job(struct pcs_key_verdicts *verdicts, const struct pcs_scenario *s,
                               enum pcs_network_use use);

/** Add those that build the network. @param default_taper  applies if the key is omitted */
void pcs_side_effects_note_network(struct pcs_key_verdicts *verdicts, const struct pcs_scenario *s,
                                   int default_taper);

#endif
