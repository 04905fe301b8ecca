/*
 * The machines that can produce a result.
 */
#ifndef PCS_RUN_RESULTS_SIMULATOR_H
#define PCS_RUN_RESULTS_SIMULATOR_H

/** What runs a scenario. The first two simulate every message, and give the same results. */
enum pcs_simulator {
    PCS_ON_BUILT_IN, /**< in this process */
    PCS_ON_SMPI,     /**< SimGrid's: a child process, started by smpirun */
    PCS_ON_MPI,      /**< MPICH or Open MPI: real processes and real time */
    PCS_ON_ROUNDS,   /**< in this process: whole rounds instead of messages; an approximation */
    PCS_SIMULATORS
};

/** For every machine but the built-in one, whose name is the argument. */
#define PCS_MESSAGES_REFUSAL                                                                       \
    "output.messages: the machine %s does not show single messages; expected false, or the "       \
    "machine built-in"

#endif
