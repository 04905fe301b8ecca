/*
 * The memory and the traffic of a run, estimated without running it. `run`, `sweep` and `compare`
 * share this model. Of the runs of benchmarks/estimate.sh, only those with groups and with sparse
 * kinds were used to fit its constants.
 */
#ifndef PCS_RUN_ESTIMATE_ESTIMATE_H
#define PCS_RUN_ESTIMATE_ESTIMATE_H

#include "sim/base/system/memory.h"
#include "sim/run/results/simulator.h"
#include "sim/scenario/scenario.h"

/** The estimate can be too low by this factor, and exceeding a hard limit kills all runs. */
#define PCS_MEMORY_MARGIN 1.5

/** The peak resident memory of a run, in bytes. */
struct pcs_memory_estimate {
    double all;
    double most;    /**< with the larger probe that rounds needs only if the job is congested */
    double shared;  /**< the part that several runs in one process need only once */
    double vectors; /**< the part that holds gradients, weights and training data */
};

/** @param has_folder  whether the run writes a result folder, for which it keeps its rows */
struct pcs_memory_estimate pcs_estimate_memory(const struct pcs_scenario *scenario,
                                               enum pcs_simulator machine, bool has_folder);

/** @return the bytes of the state of pcs_rounds_simulate(), without work, summary and rows */
double pcs_estimate_rounds_state(const struct pcs_scenario *scenario);

/** @return the bytes that pcs_rounds_calibrate() needs */
double pcs_estimate_calibration_memory(const struct pcs_scenario *scenario);

/** @return whether @p scale, which is 2 or more, is accepted and hardly changes the result */
bool pcs_estimate_may_advise_scale(const struct pcs_scenario *scenario, int scale);

struct pcs_scale_advice {
    char text[40];
};

/** @return ", or platform.scale: N" if that makes the run fit into the limit; otherwise "" */
struct pcs_scale_advice pcs_estimate_advise_scale(const struct pcs_scenario *scenario,
                                                  enum pcs_simulator machine, bool has_folder,
                                                  double limit_bytes);

/** @return PCS_OK if the run fits into @p limit; otherwise PCS_BAD_INPUT with @p error */
enum pcs_status pcs_estimate_check_memory(const struct pcs_scenario *scenario,
                                          enum pcs_simulator machine, bool has_folder,
                                          struct pcs_memory_limit limit, struct pcs_error *error);

/** Print that memory by item. */
void pcs_estimate_print_memory(const struct pcs_scenario *scenario, enum pcs_simulator machine,
                               FILE *out);

/** Print bounds of `messages` and `bytes_sent` of the run's summary. */
void pcs_estimate_print_traffic(const struct pcs_scenario *scenario, FILE *out);

#endif
