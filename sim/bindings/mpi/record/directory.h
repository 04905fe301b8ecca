/*
 * Choosing the directory of a recording: the first of DIR, DIR-2, ... that holds no file of a
 * recording on any host.
 */
#ifndef PCOLL_RECORD_DIRECTORY_H
#define PCOLL_RECORD_DIRECTORY_H

#include "sim/bindings/mpi/errors.h"
#include "sim/bindings/mpi/record/files.h"
#include "sim/pcoll/net/host.h"

/** @return @p name as an absolute path without a final slash, so that "-2" can follow it */
struct pcoll_path pcoll_directory_normalize(const char *name);

/**
 * Create the directory, its recording.yaml and each rank's file. Collective: yes.
 *
 * @param directory  DIR, the same on all ranks; replaced by the chosen directory
 * @param manifest   the first text of recording.yaml; only rank 0's is used
 * @param header     the first text of a rank's file
 * @return false on all ranks, with the same @p why, if any of them cannot write
 */
bool pcoll_directory_claim(struct pcoll_host *host, struct pcoll_path *directory,
                           const char *manifest, const char *header, char why[PCOLL_DETAIL_SIZE]);

#endif
