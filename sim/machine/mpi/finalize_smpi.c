/*
 * SMPI runs the callbacks of MPI_Finalize() when the rank may no longer call MPI. Another actor
 * still may. It belongs to no communicator, so it can send nothing but wake-ups (pcs_wake()).
 */
#include "sim/machine/mpi/actors_smpi.h"
#include "sim/machine/mpi/host.h"

bool pcs_mpi_finalize_with_helpers(void (*body)(void *), void *argument)
{
    struct pcs_actor finalizer = {.body = body, .argument = argument};
    pcs_actor_start_grandchild(&finalizer, "finalize");
    pcs_actor_join(&finalizer);
    return true;
}
