/*
 * The parts of the memory model that depend on what a run draws. The scenarios are scaled ones.
 */
#ifndef PCS_RUN_ESTIMATE_GROWTH_H
#define PCS_RUN_ESTIMATE_GROWTH_H

#include "sim/run/results/simulator.h"
#include "sim/scenario/scenario.h"

/** @return by how many steps a rank falls behind the rounds at most, as a mean over the ranks */
double pcs_estimate_lag(const struct pcs_scenario *scenario);

/** @return the bytes of one rank's sparse gradient, residual and gathered entries */
double pcs_estimate_sparse_bytes(const struct pcs_scenario *scenario, enum pcs_simulator machine);

/** @return the entries of synthetic gradients that all ranks together draw in a step */
double pcs_estimate_drawn_entries(const struct pcs_scenario *scenario);

/** What all ranks together do in the lead-in. */
struct pcs_lead_in_work {
    double steps;
    double drawn;           /**< entries of gradients */
    double listed, scanned; /**< elements of residuals that are lists, or else vectors */
};
struct pcs_lead_in_work pcs_estimate_lead_in(const struct pcs_scenario *scenario);

#endif
