/*
 * Which kinds pay which cost. One table serves both `info` and the notice on a cost without effect.
 */
#ifndef PCS_SCENARIO_COST_PAYERS_H
#define PCS_SCENARIO_COST_PAYERS_H

#include "sim/scenario/keys/key.h"

struct pcs_cost_payers {
    const char *path;     /**< of the cost's key */
    unsigned families;    /**< of kinds that all pay it; private */
    enum pcs_trait trait; /**< of the further kinds that pay it */
};

/** @return the table, whose last row has no path */
const struct pcs_cost_payers *pcs_cost_payers(void);

/** @return the row of the key @p path, or NULL if that is no cost */
const struct pcs_cost_payers *pcs_cost_payers_find(const char *path);

/** @return who pays a cost, in words */
struct pcs_phrase pcs_cost_payers_describe(const struct pcs_cost_payers *cost);

/** @return why a simulated run does not pay a cost, as a clause; "" if it does */
struct pcs_phrase pcs_cost_exemption(const struct pcs_cost_payers *cost,
                                     const struct pcs_scenario *scenario);

#endif
