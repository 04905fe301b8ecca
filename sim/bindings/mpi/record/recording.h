/*
 * PCOLL_RECORD=DIR: the recording of one vector, in the files of docs/reference/recordings.md.
 * Each rank appends durations on its own clock to its own file, which outlasts a killed job.
 *
 * Only the thread that uses the vector calls these functions. A NULL recording records nothing.
 */
#ifndef PCOLL_RECORD_RECORDING_H
#define PCOLL_RECORD_RECORDING_H

#include "sim/bindings/mpi/bucket.h"
#include "sim/bindings/mpi/errors.h"
#include "sim/bindings/mpi/pcoll.h"
#include "sim/pcoll/net/engine.h"

struct pcoll_recording;

/** What the recordings share whose vectors are open together on the same ranks. */
struct pcoll_companions {
    uint64_t members;   /**< a digest of these ranks */
    uint32_t first_run; /**< of the first recording; 0 until that has started */
    double start_s;     /**< of the first recording, from which all count their time */
};

/** What a recording says about its vector. */
struct pcoll_recorded {
    const char *rule, *schedule;
    uint64_t seed;
    const uint64_t *delays_digest; /**< or NULL */
    size_t element_bytes;
    const struct pcoll_bucket *buckets;
    int buckets_n;
    /** @return the vector's own copy of what it shares with the open vectors on @p members */
    struct pcoll_companions *(*join)(void *context, uint64_t members);
    void *context;
};

/** @return the observer for the leading bucket, which serves whatever @p slot then points to */
struct pcoll_observer pcoll_recording_observer(struct pcoll_recording **slot);

/**
 * Create the files if rank 0 has PCOLL_RECORD, before the helper starts. Collective: yes.
 *
 * @param recording  written if there is a recording
 * @return the same on all ranks: 0, PCOLL_ERR_MEMORY, or PCOLL_ERR_RECORD with its cause in @p why
 */
int pcoll_recording_open(struct pcoll_host *host, MPI_Comm comm,
                         const struct pcoll_recorded *vector, struct pcoll_recording **recording,
                         char why[PCOLL_DETAIL_SIZE]) PCOLL_MUST_CHECK;

/** Begin the first step, at the end of pcoll_open(). */
void pcoll_recording_start(struct pcoll_recording *recording);

/** The time up to an entry into the library is own time, and the time up to an exit is waiting. */
void pcoll_recording_enter(struct pcoll_recording *recording);
void pcoll_recording_exit(struct pcoll_recording *recording);

/** Before @p bucket is posted for @p round, which counts the closing rounds of @p rests rests. */
void pcoll_recording_note_post(struct pcoll_recording *recording, int bucket, uint32_t round,
                               uint32_t rests);

/** After the sum of the posted step has arrived. It writes the rows that are due. */
void pcoll_recording_end_step(struct pcoll_recording *recording);

/** Print why @p function was refused, unless some rank has reported a call of this vector. */
void pcoll_recording_note_refusal(struct pcoll_recording *recording, const char *function,
                                  const char *cause);

/** Write the settled rows now, because the job may end without another call. */
void pcoll_recording_flush(struct pcoll_recording *recording);

/**
 * Write the remaining rows and free @p recording, after the helper has stopped. Collective: yes.
 *
 * @param is_in_order  the engine has finished without an error
 */
void pcoll_recording_close(struct pcoll_recording *recording, bool is_in_order);

/** The same for a vector that cannot be closed. Collective: no. */
void pcoll_recording_abandon(struct pcoll_recording *recording);

#endif
