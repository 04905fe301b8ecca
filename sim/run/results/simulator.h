/*
 * The machines that can produce a result.
 */
#ifndef PCS_RUN_RESULTS_SIMULATOR_H
#define PCS_RUN_RESULTS_SIMULATOR_H

#include "sim/scenario/scenario.h"

/** What runs a scenario. The first two simulate every message, and give the same results. */
enum pcs_simulator {
    PCS_ON_BUILT_IN, /**< in this process */
    PCS_ON_SMPI,     /**< SimGrid's: a child process, started by smpirun */
    PCS_ON_MPI,      /**< MPICH or Open MPI: real processes and real time */
    PCS_ON_ROUNDS,   /**< in this process: whole rounds instead of messages; an approximation */
    PCS_SIMULATORS
};

/** Refuse the keys that only the built-in machine supports. @param machine  another one's name */
enum pcs_status pcs_refuse_built_in_keys(const struct pcs_scenario *scenario, const char *machine,
                                         struct pcs_error *error);

/** @return what the built-in machine lacks for a scenario, or NULL */
const char *pcs_built_in_find_lack(const struct pcs_scenario *scenario);

#endif
