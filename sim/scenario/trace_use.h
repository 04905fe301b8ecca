/*
 * Notes on traces that have more ranks or steps than a command uses.
 */
#ifndef PCS_SCENARIO_TRACE_USE_H
#define PCS_SCENARIO_TRACE_USE_H

#include "sim/base/text/words.h"
#include "sim/scenario/scenario.h"

/** Starts zeroed. The n-th traces of all runs share one note, on the run that uses the least. */
struct pcs_trace_use {
    struct pcs_trace_part *parts;
    int parts_n;
};

/** Add a run that draws the workload of @p scenario for @p steps steps. */
void pcs_trace_use_add_steps(struct pcs_trace_use *use, const struct pcs_scenario *scenario,
                             uint32_t steps);

/** Add a run of the scenario's own length. */
void pcs_trace_use_add(struct pcs_trace_use *use, const struct pcs_scenario *scenario);

/** Add a sample of a single model. */
void pcs_trace_use_add_model(struct pcs_trace_use *use, const struct pcs_delay_spec *model,
                             int ranks, uint32_t steps);

/** Append the notes, and release @p use. */
void pcs_trace_use_finish(struct pcs_trace_use *use, struct pcs_words *notes);

/** Add the notes of a command's only run to its scenario. */
void pcs_trace_use_tell(struct pcs_scenario *scenario);

#endif
