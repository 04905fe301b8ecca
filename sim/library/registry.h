/*
 * The vectors that the calling thread has opened. The list serves to refuse combinations that can
 * deadlock, and to close the remaining vectors in MPI_Finalize().
 */
#ifndef PCOLL_LIBRARY_REGISTRY_H
#define PCOLL_LIBRARY_REGISTRY_H

#include "sim/library/vector.h"

/**
 * List @p p until pcoll_release(). Collective: no. Blocks: no.
 *
 * @param waits_for_some  its rounds can wait for some ranks while other ranks fall behind
 * @return PCOLL_ERR_TWO_VECTORS if that holds for two vectors of which one skips steps
 */
int pcoll_registry_add(struct pcoll *p, bool waits_for_some) PCOLL_MUST_CHECK;

#endif
