/*
 * A limit on the real time of one simulation, kept by a thread that sets its stop flag.
 */
#ifndef PCS_RUN_TIME_LIMIT_H
#define PCS_RUN_TIME_LIMIT_H

#include <pthread.h>
#include <stdatomic.h>

#include "sim/base/text/error.h"

struct pcs_time_limit {
    double deadline_s; /**< on the monotonic clock; 0: there is no limit and no thread */
    const atomic_bool *interrupt;
    atomic_bool stop;
    pthread_t thread;
    pthread_mutex_t mutex;
    pthread_cond_t ended;
    bool has_ended; /**< the simulation is over; guarded by the mutex */
};

/**
 * @param seconds  from now; 0 means no limit
 * @return a flag that becomes true when the time is over or @p interrupt is true;
 *         NULL with @p error
 */
const atomic_bool *pcs_time_limit_start(struct pcs_time_limit *limit, double seconds,
                                        const atomic_bool *interrupt, struct pcs_error *error);

/** Release a limit that was started. @return whether the time ran out */
bool pcs_time_limit_end(struct pcs_time_limit *limit);

#endif
