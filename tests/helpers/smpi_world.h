/*
 * A whole SMPI run inside one Criterion test.
 */
#ifndef TESTS_SMPI_WORLD_H
#define TESTS_SMPI_WORLD_H

#include <mpi.h>

#include "platforms/platform.h"

/**
 * Run @p body(@p argument) as @p ranks MPI ranks on a generated platform, from MPI_Init to
 * MPI_Finalize, and assert that all of them came to their end. Once a test: Criterion gives each
 * test a process of its own. All ranks share the process's memory.
 */
void smpi_world_run_on(const struct pcs_platform_spec *spec, int ranks,
                       void (*body)(void *argument), void *argument);

/** The same on aries, spread. */
void smpi_world_run(int ranks, void (*body)(void *argument), void *argument);

/**
 * Without smpirun, MPI_COMM_WORLD is a placeholder that only ranks can resolve, so MPI_Wait crashes
 * in a progress helper when it prepares its trace event. This points MPI_COMM_WORLD to a real
 * communicator until the first rank's body returns.
 *
 * @return the communicator of all ranks, to be used instead of MPI_COMM_WORLD
 */
MPI_Comm smpi_world_allow_helpers(void);

#endif
