/*
 * SMPI runs the callbacks of MPI_Finalize() when the rank may no longer call MPI. A child actor of
 * the rank still may, and belongs to the same communicators.
 */
#include <simgrid/actor.h>
#include <simgrid/host.h>
#include <smpi/smpi.h>

#include "sim/machine/mpi/host.h"

struct task {
    void (*body)(void *);
    void *argument;
};

static void run_task(int argc, char *argv[])
{
    (void)argc;
    (void)argv;
    const struct task *task = sg_actor_self_get_data();
    SMPI_thread_create();
    task->body(task->argument);
}

bool pcs_mpi_finalize_with_helpers(void (*body)(void *), void *argument)
{
    struct task task = {body, argument};
    sg_actor_t child = sg_actor_init("finalize", sg_host_self());
    sg_actor_set_data(child, &task);
    sg_actor_ref(child);
    sg_actor_start_(child, run_task, 0, NULL);
    sg_actor_join(child, -1);
    sg_actor_unref(child);
    return true;
}
