/*
 * The words that scenario files use for the values of enums.
 *
 * Tables end with a NULL name; rows stand in the order of their enum.
 */
#ifndef PCS_SCENARIO_KEYS_NAMES_H
#define PCS_SCENARIO_KEYS_NAMES_H

#include "sim/scenario/scenario.h"

extern const struct pcs_name pcs_truths[];
extern const struct pcs_name pcs_limits[];
extern const struct pcs_name pcs_no_limit[];
extern const struct pcs_name pcs_kinds[];
extern const struct pcs_name pcs_grace_froms[];
extern const struct pcs_name pcs_averages[];
extern const struct pcs_name pcs_next_steps[];
extern const struct pcs_name pcs_schedules[];
extern const struct pcs_name pcs_types[];
extern const struct pcs_name pcs_payloads[];
extern const struct pcs_name pcs_late_policies[];
extern const struct pcs_name pcs_results[];
extern const struct pcs_name pcs_workload_units[];
extern const struct pcs_name pcs_traces[];
extern const struct pcs_name pcs_progress_modes[];
extern const struct pcs_name pcs_nudgings[];
extern const struct pcs_name pcs_sparsities[];
extern const struct pcs_name pcs_gradient_value_models[];
extern const struct pcs_name pcs_train_models[];
extern const struct pcs_name pcs_train_activations[];

/** @return the name of @p value, or NULL if it has none */
const char *pcs_name_of(const struct pcs_name *names, int value);

/** @return the row named @p text, or NULL */
const struct pcs_name *pcs_name_find(const struct pcs_name *names, const char *text);

#endif
