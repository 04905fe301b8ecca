/*
 * Ranks of an MPI communicator as the machine of collectives (sim/pcoll/net/host.h): what a
 * program needs besides. It is linked with mail.c and either the files of SimGrid's SMPI
 * (*_smpi.c) or, for any other MPI, that of POSIX threads (host_posix.c):
 *
 *     MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &provided);
 *     pcs_mpi_host_create(MPI_COMM_WORLD, &host);
 *     ... pcoll_engine_create(host, ...) to pcoll_engine_finish(engine), any number of times ...
 *     pcs_mpi_host_destroy(host);
 *     MPI_Finalize();
 *
 * A real machine takes its own time for the host's work: there struct pcoll_costs is zeros.
 */
#ifndef PCS_MACHINE_MPI_HOST_H
#define PCS_MACHINE_MPI_HOST_H

#include <mpi.h>
#include <stdint.h>

#include "sim/pcoll/net/host.h"

/**
 * Collective: yes. Blocks: until all ranks of @p comm are there. Under SMPI they go on at the same
 * instant, at which the host's clock begins.
 *
 * @param comm  borrowed for pcoll_mail_barrier(); messages go through a communicator of the host's
 *              own
 * @param host  the calling rank's, to be destroyed; written if it returns PCOLL_OK
 * @return PCOLL_ETHREADS on all ranks if any has less than MPI_THREAD_MULTIPLE (SMPI needs no
 *         more), and PCOLL_EMEMORY if any lacks memory or a communicator
 */
enum pcoll_status pcs_mpi_host_create(MPI_Comm comm, struct pcoll_host **host) PCOLL_MUST_CHECK;

/**
 * Get the least of each of @p n values over all ranks. Collective: yes. Blocks: until all are
 * there; on a real machine without keeping a core busy.
 */
void pcs_mpi_least(struct pcoll_host *host, const int64_t *mine, int64_t *least, int n);

/** Set the longest sleep between two polls, before the helper starts. SMPI does not poll. */
void pcs_mpi_set_poll_max(struct pcoll_host *host, double seconds);

/**
 * From a callback of MPI_Finalize(): run @p body so that both it and the helpers may call MPI.
 *
 * @return false, without running it, if only the calling thread may still call MPI
 */
bool pcs_mpi_finalize_with_helpers(void (*body)(void *), void *argument);

/** Before MPI_Finalize. Collective: yes. Blocks: until all ranks are there. NULL is allowed. */
void pcs_mpi_host_destroy(struct pcoll_host *host);

#endif
