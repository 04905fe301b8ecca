/*
 * The allocations from which phantom buffers under SMPI are cut. All ranks share them.
 */
#ifndef PCS_MACHINE_MPI_PHANTOM_SMPI_H
#define PCS_MACHINE_MPI_PHANTOM_SMPI_H

#include <stdint.h>

#include "sim/pcoll/net/host.h"

struct pcs_phantom_slab;

/** Set SMPI's options for buffers of up to so many bytes, before the first one is created. */
void pcs_phantom_configure(uint64_t most_bytes);

/** @return the list of slabs, which is empty at first */
struct pcs_phantom_slab **pcs_host_phantom_slabs(struct pcoll_host *host);

/**
 * The vector that all ranks give to SMPI's own collectives. It is freed with the slabs.
 *
 * @param bytes  the same in all calls of a run
 * @return NULL without memory
 */
void *pcs_phantom_vector(struct pcoll_host *host, size_t bytes);

/** Free a list of slabs whose buffers are no longer in use. */
void pcs_phantom_slabs_destroy(struct pcs_phantom_slab *slabs);

#endif
