/*
 * What the selected runs of a sweep will take, found before the first one starts.
 */
#ifndef PCS_SWEEP_SURVEY_H
#define PCS_SWEEP_SURVEY_H

#include "sim/studies/sweep/plan.h"

/**
 * Send the forecast, if the request wants it.
 *
 * @param address_bytes  set to the address space of the largest selected run
 * @return 0, or -1 with @p error if a scenario can no longer be loaded
 */
int pcs_sweep_survey(const struct pcs_plan *plan, const struct pcs_sweep_request *request,
                     double *address_bytes, struct pcs_error *error);

#endif
