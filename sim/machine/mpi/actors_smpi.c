/*
 * Starting and joining actors. An actor's parent is the one that creates it, whoever starts it.
 */
#include "sim/machine/mpi/actors_smpi.h"

#include <simgrid/host.h>
#include <smpi/smpi.h>

struct creation {
    const char *name;
    sg_actor_t handle;
};

static void run_body(int, char *argv[])
{
    (void)argv;
    const struct pcs_actor *actor = sg_actor_self_get_data();
    SMPI_thread_create();
    actor->body(actor->argument);
}

static void start(sg_actor_t handle, xbt_main_func_t code, void *data)
{
    sg_actor_set_data(handle, data);
    sg_actor_ref(handle); /* Joining an actor that has ended reads it. */
    sg_actor_start_(handle, code, 0, NULL);
}

void pcs_actor_start_child(struct pcs_actor *actor, const char *name)
{
    actor->handle = sg_actor_init(name, sg_host_self());
    start(actor->handle, run_body, actor);
}

static void run_parent(int, char *argv[])
{
    (void)argv;
    struct creation *creation = sg_actor_self_get_data();
    creation->handle = sg_actor_init(creation->name, sg_host_self());
}

/* The parent ends first, so that the two never need a stack at the same time. */
void pcs_actor_start_grandchild(struct pcs_actor *actor, const char *name)
{
    struct creation creation = {.name = name};
    struct pcs_actor parent = {.handle = sg_actor_init("parent", sg_host_self())};
    start(parent.handle, run_parent, &creation);
    pcs_actor_join(&parent);
    actor->handle = creation.handle;
    start(actor->handle, run_body, actor);
}

void pcs_actor_join(struct pcs_actor *actor)
{
    sg_actor_join(actor->handle, -1);
    sg_actor_unref(actor->handle);
}
