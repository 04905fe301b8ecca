/*
 * One warning for all runs of a sweep that failed the validity test of the rounds machine.
 */
#ifndef PCS_SWEEP_DOUBTS_H
#define PCS_SWEEP_DOUBTS_H

#include "analysis/finding/exact_check.h"
#include "sim/base/text/notice.h"
#include "sim/scenario/scenario.h"

struct pcs_run_doubt {
    bool is_done;
    const char *reason;           /**< a constant phrase, or NULL */
    struct pcs_exact_check check; /**< of the same run on built-in, if there is a reason */
};

/** @return the entry of a run that has succeeded; @p reason may be NULL */
struct pcs_run_doubt pcs_run_doubt_make(const struct pcs_scenario *scenario, const char *reason);

/** Send the warning, if any run has a reason. The reasons are cleared. */
void pcs_run_doubts_tell(struct pcs_run_doubt *doubts, size_t n, const struct pcs_notices *notices);

#endif
