/*
 * The program of a rank under the kind parameter-server: compute, push the gradient, and wait for
 * the weights of the update that has taken it.
 */
#ifndef PCS_RUN_SERVERS_WORKER_H
#define PCS_RUN_SERVERS_WORKER_H

#include "sim/run/rank/simulation.h"

/** Collective: yes. Blocks: until all ranks are through. A failure ends the whole run. */
void pcs_worker_run(const struct pcs_simulation *simulation, struct pcoll_host *host);

#endif
