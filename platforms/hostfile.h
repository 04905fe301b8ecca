/*
 * Host files: which host each rank runs on.
 */
#ifndef PCS_PLATFORMS_HOSTFILE_H
#define PCS_PLATFORMS_HOSTFILE_H

#include "sim/base/text/dictionary.h"
#include "sim/base/text/error.h"

struct pcs_hostfile {
    /** One for each rank. */
    struct pcs_rank_host {
        const char *name;
        int line; /**< in the file, from 1 */
    } * hosts;
    struct pcs_dictionary names; /**< holds the names */
};

/**
 * Read where @p ranks ranks go: a line is HOST, or HOST:N, HOST*N or HOST slots=N for N ranks. HOST
 * may be a Slurm host list. Comments and empty lines are skipped. Blocks.
 *
 * @param hostfile  filled on success; release with pcs_hostfile_fini()
 * @return 0, or -1 with @p error
 */
int pcs_hostfile_read(const char *path, int ranks, struct pcs_hostfile *hostfile,
                      struct pcs_error *error);

void pcs_hostfile_fini(struct pcs_hostfile *hostfile);

#endif
