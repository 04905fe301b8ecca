/*
 * Starting, cancelling and polling requests under any MPI but SimGrid's.
 */
#ifndef PCS_MACHINE_MPI_REQUESTS_POSIX_H
#define PCS_MACHINE_MPI_REQUESTS_POSIX_H

#include <stdatomic.h>

#include "sim/machine/mpi/machine.h"

/* No message wakes a helper here: no receive is at work for it. */
static inline bool is_wake(const struct pcs_end *end)
{
    return end->inbox && end->inbox->port == PCOLL_PORT_WAKES;
}

/**
 * Mark all of the @p n ends as over whose request is complete, so that one scan serves many events.
 *
 * @param signals_n  incremented for each marked end of an inbox for any sender
 * @return the index of a marked end, or -1
 */
int pcs_poll_ends(struct pcs_end *const *ends, MPI_Request *requests, int n, atomic_int *signals_n);

#endif
