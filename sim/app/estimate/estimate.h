/*
 * The memory and the traffic of a run, estimated without running it.
 */
#ifndef PCS_APP_ESTIMATE_ESTIMATE_H
#define PCS_APP_ESTIMATE_ESTIMATE_H

#include "sim/app/simulate.h"

/** @param has_folder  whether the run writes a result folder, for which it keeps its rows
 *  @return the peak memory of a run in bytes */
double pcs_estimate_memory(const struct pcs_scenario *scenario, enum pcs_simulator machine,
                           bool has_folder);

/** Print that memory by item. @return 0, or -1 when there is no memory */
int pcs_estimate_print_memory(const struct pcs_scenario *scenario, enum pcs_simulator machine,
                              FILE *out);

/** Print bounds of `messages` and `bytes_sent` of the run's summary. @return as above */
int pcs_estimate_print_traffic(const struct pcs_scenario *scenario, FILE *out);

#endif
