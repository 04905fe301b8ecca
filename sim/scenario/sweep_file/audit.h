/*
 * What the settings of a sweep did in all its combinations: the values that ran, and the settings
 * that must be named or refused because they had no effect.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_AUDIT_H
#define PCS_SCENARIO_SWEEP_FILE_AUDIT_H

#include "sim/base/text/dictionary.h"
#include "sim/base/text/notice.h"
#include "sim/scenario/sweep_file/sweep.h"

/** Zero-initialised, it has seen no combination. */
struct pcs_sweep_audit {
    /* Of the last combination: */
    struct pcs_audited_axis {
        const char *value;   /**< that ran, or ""; it lives as long as the audit and the sweep */
        const char *refusal; /**< from a combination to which the axis did not apply */
        bool blames_choice;  /**< that refusal only asks for another kind or network */
        bool has_applied;    /**< to any combination so far */
    } *axes;
    bool lacks_axis; /**< an axis did not apply to it, so it may well repeat another */

    struct pcs_dictionary texts;
    struct pcs_dictionary paths; /**< of the settings that were lost somewhere */
    struct pcs_audited_setting *settings;
    int settings_n;
    bool used_keys[PCS_KEYS_MAX];     /**< that were stated for a combination and applied to it */
    struct pcs_dictionary value_keys; /**< each is an axis and one of its values */
    struct pcs_audited_value *values;
    int values_n;
    uint64_t combinations_n;
    uint64_t kinds; /**< a bit for each kind that has run */
};

/** As pcs_sweep_scenario(), without the notices on settings. */
int pcs_sweep_audit_load(struct pcs_sweep_audit *audit, const struct pcs_sweep *sweep,
                         uint64_t index, struct pcs_scenario *scenario, struct pcs_error *error);

/** Name each lost setting once.
 *  @return 0, or -1 with @p error if no run takes an axis, or a value that conflicts with a kind */
int pcs_sweep_audit_finish(const struct pcs_sweep_audit *audit, const struct pcs_sweep *sweep,
                           const struct pcs_notices *notices, struct pcs_error *error);

void pcs_sweep_audit_fini(struct pcs_sweep_audit *audit);

#endif
