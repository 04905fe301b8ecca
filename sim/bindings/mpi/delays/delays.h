/*
 * PCOLL_DELAYS=FILE: a rank sleeps once before each step, for the time that a table gives.
 */
#ifndef PCOLL_DELAYS_DELAYS_H
#define PCOLL_DELAYS_DELAYS_H

#include <pthread.h>
#include <stdint.h>

#include "sim/bindings/mpi/errors.h"
#include "sim/machine/mpi/host.h"

/** The steps of a rank, counted over all vectors that one of its threads has opened. */
struct pcoll_rank_delays {
    pthread_mutex_t mutex; /**< guards the steps */
    uint64_t next_step;    /**< No vector has begun this step or a later one. */
    uint64_t first_step;   /**< of a vector that is opened now */
    size_t leader_bytes;   /**< of the vector that slept last */
    void *files;           /**< that were read for this rank alone */
};

/** The delays of one vector. Zeroed, it has none. */
struct pcoll_delays {
    struct pcoll_delay_file *file;
    struct pcoll_rank_delays *rank;
    int world_rank;
    size_t bytes;         /**< of the vector; its owner sets this */
    uint64_t digest;      /**< of the table */
    uint64_t first_step;  /**< the rank's step that is the vector's step 0 */
    uint64_t behind_step; /**< the rank's `next_step` when the vector last did not sleep */
    uint64_t behind_n;    /**< its steps since the rank last slept */
};

void pcoll_rank_delays_init(struct pcoll_rank_delays *rank);
void pcoll_rank_delays_fini(struct pcoll_rank_delays *rank);

/**
 * Read the table if the variable is set, unless it has been read before. Collective: no.
 *
 * @return 0, PCOLL_ERR_MEMORY, or PCOLL_ERR_DELAYS with the cause in @p why
 */
int pcoll_delays_open(struct pcoll_delays *delays, struct pcoll_rank_delays *rank,
                      char why[PCOLL_DETAIL_SIZE]) PCOLL_MUST_CHECK;

/** Call this before the first post of the vector's @p step. @return whether the rank has slept */
bool pcoll_delays_begin_step(struct pcoll_delays *delays, struct pcoll_host *host, uint32_t step);

/** Let vectors that are opened later continue the count. @param next_step  of this vector */
void pcoll_delays_close(const struct pcoll_delays *delays, uint32_t next_step);

#endif
