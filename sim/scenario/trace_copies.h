/*
 * How a scenario extends a trace to more ranks.
 */
#ifndef PCS_SCENARIO_TRACE_COPIES_H
#define PCS_SCENARIO_TRACE_COPIES_H

#include "sim/base/yaml/yaml.h"
#include "sim/scenario/scenario.h"

/** Choose the method of each trace that states none.
 *  @return 0, or -1 with @p error if a trace has too few nodes to decide */
int pcs_trace_copies_choose(struct pcs_scenario *scenario, const struct pcs_node *root,
                            struct pcs_error *error);

/** The same without the tables: every such trace gets the method that it has if it is extended. */
void pcs_trace_copies_assume(struct pcs_scenario *scenario, const struct pcs_node *root);

/** @return whether shifted copies move steps that were slow on all ranks of a trace */
bool pcs_trace_copies_invent_stragglers(const struct pcs_scenario *scenario);

#endif
