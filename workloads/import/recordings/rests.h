/*
 * The rests of an MPI program as collectives of its loop. A rest waits for all ranks, and ends with
 * a round of its own.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_RESTS_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_RESTS_H

#include "workloads/import/internal.h"

/**
 * Add the rests in the result's calls to the grids `synchronized` and `collective_s`, and create
 * these if necessary.
 *
 * @param first  the number of the call with which the grids begin
 * @param end    the number of calls that all ranks have made
 * @return 0, or -1 with the import's error
 */
int pcs_rests_add(struct pcs_import *import, size_t first, size_t end);

#endif
