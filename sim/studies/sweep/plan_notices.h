/*
 * The notices on the scenarios of a sweep. Each is sent once, however many runs it concerns.
 */
#ifndef PCS_SWEEP_PLAN_NOTICES_H
#define PCS_SWEEP_PLAN_NOTICES_H

#include "sim/run/results/simulator.h"
#include "sim/scenario/network/network_notes.h"
#include "sim/scenario/trace_use.h"

/** It starts zeroed, apart from `out`. */
struct pcs_plan_notices {
    const struct pcs_notices *out;
    struct pcs_words told;
    struct pcs_dictionary platform_files;
    struct pcs_trace_use traces;
    struct pcs_network_notes keys; /**< The caller adds each seed, which can change the network. */
};

/** Take the notices out of a combination's scenario. @return 0, or -1 without memory */
int pcs_plan_notices_add(struct pcs_plan_notices *notices, struct pcs_scenario *scenario,
                         enum pcs_simulator machine);

/** Send what depends on all runs if @p status is good, and release @p notices.
 *  @return the new status */
enum pcs_status pcs_plan_notices_finish(struct pcs_plan_notices *notices, enum pcs_status status,
                                        struct pcs_error *error);

#endif
