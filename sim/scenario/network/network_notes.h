/*
 * Notices about network keys that cannot affect a job, and about keys with a hidden side effect.
 * They include those of idle_settings.h, so that a command asks only here.
 *
 * The keys are judged over all scenarios of one command: a key that affects any run of a sweep gets
 * no notice. Judging a key builds the network, so it is not part of loading a scenario.
 */
#ifndef PCS_SCENARIO_NETWORK_NETWORK_NOTES_H
#define PCS_SCENARIO_NETWORK_NETWORK_NOTES_H

#include "sim/base/text/dictionary.h"
#include "sim/base/text/notice.h"
#include "sim/scenario/keys/key_verdicts.h"
#include "sim/scenario/scenario.h"

/** What a command does with the network of a scenario. */
enum pcs_network_use {
    PCS_NETWORK_SIMULATED,
    PCS_NETWORK_EXPORTED, /**< It is written or described, and there is no workload. */
    PCS_NETWORK_REAL      /**< Real processes run, and the simulated network is ignored. */
};

/** Zero-initialised, it has seen no scenario. */
struct pcs_network_notes {
    struct pcs_dictionary judged;   /**< networks whose verdict holds for all seeds */
    struct pcs_dictionary networks; /**< their models, renderings, links and presets */
    struct pcs_key_verdicts verdicts;
    struct pcs_platform_spec *presets; /**< all named presets, read when first needed */
    int presets_n;
    bool has_presets;
};

/** Judge the keys of a loaded scenario. Blocks. */
void pcs_network_notes_add(struct pcs_network_notes *notes, const struct pcs_scenario *scenario,
                           enum pcs_network_use use);

/** A report that compares networks says which of them are one switch, so no notice need say it. */
void pcs_network_notes_leave_switch_to_report(struct pcs_network_notes *notes);

/** Send each notice as one sentence without a full stop. */
void pcs_network_notes_send(const struct pcs_network_notes *notes,
                            const struct pcs_notices *notices);

void pcs_network_notes_fini(struct pcs_network_notes *notes);

/** Judge a single scenario and send its notices. */
void pcs_network_notes_tell(const struct pcs_scenario *scenario, enum pcs_network_use use,
                            const struct pcs_notices *notices);

#endif
