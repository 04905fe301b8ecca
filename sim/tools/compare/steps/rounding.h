/*
 * Rounded times make ranks arrive at exactly the same moment, and all of them would count as on
 * time. Real ranks never do, so such ties are broken by a little noise.
 */
#ifndef PCS_COMPARE_ROUNDING_H
#define PCS_COMPARE_ROUNDING_H

#include "sim/tools/compare/steps/step_log.h"

/** Add noise to a log in which many times tie, and set its rounding_s. It must have no copies yet.
 *  @return 0, or -1 when there is no memory */
int pcs_step_log_break_ties(struct pcs_step_log *log);

#endif
