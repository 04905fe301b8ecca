/*
 * Our own actors under SMPI. SMPI takes the child of a communicator's member for a member too, and
 * counts it among the ranks of its node. It does not look at grandchildren.
 */
#ifndef PCS_MACHINE_MPI_ACTORS_SMPI_H
#define PCS_MACHINE_MPI_ACTORS_SMPI_H

#include <simgrid/actor.h>

struct pcs_actor {
    void (*body)(void *argument);
    void *argument;
    sg_actor_t handle; /**< NULL until the actor is started */
};

/**
 * Run the body of @p actor on the caller's host, where it may call MPI. It takes no simulated time.
 * A rank must start a grandchild, whereas our own actors may start a child.
 *
 * @param actor  borrowed until its body begins
 */
void pcs_actor_start_child(struct pcs_actor *actor, const char *name);
void pcs_actor_start_grandchild(struct pcs_actor *actor, const char *name);

/** Wait until the body has returned, and release the actor. */
void pcs_actor_join(struct pcs_actor *actor);

#endif
