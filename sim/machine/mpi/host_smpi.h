/*
 * What hosts under SimGrid's SMPI can do besides, where all ranks live in one process.
 */
#ifndef PCS_MACHINE_MPI_HOST_SMPI_H
#define PCS_MACHINE_MPI_HOST_SMPI_H

#include <smpi/smpi.h>

#include "sim/machine/mpi/host.h"

/**
 * Collective: yes. Blocks: until all ranks are there. It takes no simulated time.
 *
 * @return rank 0's @p pointer; that of the others is ignored
 */
void *pcs_smpi_share(struct pcoll_host *host, void *pointer);

/** Set the clock of all ranks to 0. Collective: yes. Blocks: until all ranks are there. */
void pcs_smpi_restart_clock(struct pcoll_host *host);

/**
 * Keep a pointer with the calling application, for callbacks to which MPI passes none of ours
 * (reduction operators).
 */
void pcs_smpi_set_local(void *pointer);
void *pcs_smpi_local(void);

/** smpi/simulate-computation measures the processor time of the thread that all actors share, and
 *  only MPI calls stop that clock. After any other wait it includes what other actors have done. */
static inline void pcs_smpi_forget_work_of_others(void)
{
    smpi_bench_begin();
}

#endif
