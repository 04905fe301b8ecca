/*
 * The vectors that the calling thread has opened. The list serves to refuse orders of steps that
 * can deadlock, to record vectors as one job, and to close the remaining ones in MPI_Finalize().
 */
#ifndef PCOLL_LIBRARY_REGISTRY_H
#define PCOLL_LIBRARY_REGISTRY_H

#include "sim/bindings/mpi/vector.h"

/**
 * List @p p until pcoll_release(). Collective: no. Blocks: no.
 *
 * @param waits_for_some  its rounds can wait for some ranks while other ranks fall behind
 */
int pcoll_registry_add(struct pcoll *p, bool waits_for_some) PCOLL_MUST_CHECK;
void pcoll_registry_remove(const struct pcoll *p);

/** @return what the delays of a listed vector share with those of the others */
struct pcoll_rank_delays *pcoll_registry_delays(const struct pcoll *p);

/** The function `join` of struct pcoll_recorded, for the thread that has just listed a vector. */
struct pcoll_companions *pcoll_registry_join(void *listed, uint64_t members);

/**
 * Note that the calling thread posts to @p p.
 *
 * @return PCOLL_ERR_TWO_VECTORS if it thereby alternates, without a rest, between two vectors that
 *         wait for some ranks and of which one skips steps
 */
int pcoll_registry_note_step(const struct pcoll *p) PCOLL_MUST_CHECK;

/** Note that this rank has begun a rest, so that no other rank waits for its next step in @p p. */
void pcoll_registry_note_rest(const struct pcoll *p);

#endif
