/*
 * validate --set: an experiment with other settings than the published ones.
 */
#ifndef PCS_VALIDATE_SETTINGS_H
#define PCS_VALIDATE_SETTINGS_H

#include "sim/base/text/notice.h"
#include "sim/tools/validate/experiment.h"

/**
 * Apply "KEY=VALUE" to every run. If the experiment varies the key, only that value remains. Unless
 * the value is one of the experiment's own, the published figures no longer apply and are removed.
 *
 * @return 0, or -1 with @p error
 */
int pcs_experiment_set(struct pcs_experiment *e, const char *setting, struct pcs_error *error);

/** Name each of those settings that has no effect in some run. */
void pcs_experiment_tell_lost(const struct pcs_experiment *e, const struct pcs_notices *notices);

#endif
