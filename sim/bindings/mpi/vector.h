/*
 * An open vector: one engine, with a collective for each bucket. The last bucket is posted first,
 * as in a backward pass, and decides for the others which steps are in a round
 * (docs/algorithms/protocol.md).
 */
#ifndef PCOLL_LIBRARY_VECTOR_H
#define PCOLL_LIBRARY_VECTOR_H

#include "sim/bindings/mpi/bucket.h"
#include "sim/bindings/mpi/delays/delays.h"
#include "sim/bindings/mpi/job.h"
#include "sim/bindings/mpi/pcoll.h"
#include "sim/bindings/mpi/record/recording.h"
#include "sim/pcoll/net/engine.h"

#define PUBLIC __attribute__((visibility("default")))

/** @return whether libpcoll can add elements of @p type */
static inline bool pcoll_type_of(MPI_Datatype type, enum pcoll_type *own)
{
    *own = type == MPI_FLOAT ? PCOLL_FLOAT32 : type == MPI_DOUBLE ? PCOLL_FLOAT64 : PCOLL_INT64;
    return type == MPI_FLOAT || type == MPI_DOUBLE || type == MPI_INT64_T;
}

struct pcoll {
    struct pcoll_host *host;
    struct pcoll_engine *engine;
    struct pcoll_draws *draws; /* alike on all ranks */
    struct pcoll_bucket *buckets;
    struct pcoll_registry_entry *listed; /* or NULL */
    struct pcoll_recording *recording;   /* or NULL */
    struct pcoll_delays delays;
    size_t element_bytes;
    size_t info_size; /* of the program's struct pcoll_info */
    double timeout_s;
    int buckets_n, posted_n;
    uint32_t rests; /* so far; each has taken a round of its own */
    bool newest_step, in_order;
    bool is_finalized; /* by MPI_Finalize(); the program may still hold a pointer to it */
};

static inline uint32_t pcoll_vector_next_step(const struct pcoll *p)
{
    return pcoll_allreduce_next_step(p->buckets[0].collective) - p->rests;
}

/** At the start of a public function: start its timeout. @return why @p p cannot be used, or 0 */
static inline int pcoll_begin_call(const struct pcoll *p)
{
    if (!p || p->is_finalized)
        return p ? PCOLL_ERR_NO_MPI : PCOLL_ERR_NULL_SUMS;
    /* SMPI would charge the program's computation only at the next MPI call, after the arrival. */
    pcoll_job_suspend_charging();
    pcoll_job_resume_charging();
    pcoll_recording_enter(p->recording);
    if (p->timeout_s > 0)
        pcoll_engine_limit(p->engine, p->timeout_s);
    return PCOLL_SUCCESS;
}

/** At the end of a public function: note the time spent in it, and the cause of a timeout
 *  (errors.c). @return @p status */
int pcoll_end_call(const struct pcoll *p, int status);

/** While recording, report the first call that fails (errors.c). @return @p status */
int pcoll_report_refusal(const struct pcoll *p, const char *function, int status);

/** Begin to close @p p without blocking (close.c). */
int pcoll_leave(struct pcoll *p);

/** Release everything except the struct itself (close.c). Collective: yes. */
int pcoll_release(struct pcoll *p);

#endif
