#include "sim/run/time_limit.h"

#include <math.h>
#include <string.h>
#include <time.h>

#include "sim/base/system/clock.h"

/* How often the thread polls for an interrupt. */
#define POLL_S 0.05

static void *watch(void *argument)
{
    struct pcs_time_limit *limit = argument;

    pthread_mutex_lock(&limit->mutex);
    while (!limit->has_ended && !*limit->interrupt && pcs_clock_s() < limit->deadline_s) {
        const double until_s = fmin(pcs_clock_s() + POLL_S, limit->deadline_s);
        const struct timespec until = {(time_t)until_s, (long)(1e9 * (until_s - floor(until_s)))};
        pthread_cond_timedwait(&limit->ended, &limit->mutex, &until);
    }
    limit->stop = !limit->has_ended;
    pthread_mutex_unlock(&limit->mutex);
    return NULL;
}

static void init_signal(struct pcs_time_limit *limit)
{
    pthread_condattr_t attributes;

    pthread_mutex_init(&limit->mutex, NULL);
    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_init(&limit->ended, &attributes);
    pthread_condattr_destroy(&attributes);
}

static void fini_signal(struct pcs_time_limit *limit)
{
    pthread_cond_destroy(&limit->ended);
    pthread_mutex_destroy(&limit->mutex);
}

const atomic_bool *pcs_time_limit_start(struct pcs_time_limit *limit, double seconds,
                                        const atomic_bool *interrupt, struct pcs_error *error)
{
    *limit = (struct pcs_time_limit){.interrupt = interrupt};
    if (seconds == 0)
        return interrupt;
    limit->deadline_s = pcs_clock_s() + seconds;
    init_signal(limit);
    const int problem = pthread_create(&limit->thread, NULL, watch, limit);
    if (!problem)
        return &limit->stop;
    fini_signal(limit);
    pcs_error_system(error, problem, "cannot start a thread for the time limit");
    return NULL;
}

bool pcs_time_limit_end(struct pcs_time_limit *limit)
{
    if (limit->deadline_s == 0)
        return false;
    pthread_mutex_lock(&limit->mutex);
    limit->has_ended = true;
    pthread_cond_signal(&limit->ended);
    pthread_mutex_unlock(&limit->mutex);
    pthread_join(limit->thread, NULL);
    fini_signal(limit);
    return limit->stop && !*limit->interrupt;
}
