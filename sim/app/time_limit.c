#define _GNU_SOURCE /* sem_clockwait */
#include "sim/app/time_limit.h"

#include <math.h>
#include <string.h>
#include <time.h>

/* How often the thread polls for an interrupt. */
#define POLL_S 0.05

static double now_s(void)
{
    struct timespec now;

    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + 1e-9 * (double)now.tv_nsec;
}

static void *watch(void *argument)
{
    struct pcs_time_limit *limit = argument;

    while (!*limit->interrupt && now_s() < limit->deadline_s) {
        const double until_s = fmin(now_s() + POLL_S, limit->deadline_s);
        const struct timespec until = {(time_t)until_s, (long)(1e9 * (until_s - floor(until_s)))};
        if (sem_clockwait(&limit->ended, CLOCK_MONOTONIC, &until) == 0)
            return NULL;
    }
    limit->stop = true;
    return NULL;
}

const atomic_bool *pcs_time_limit_start(struct pcs_time_limit *limit, double seconds,
                                        const atomic_bool *interrupt, struct pcs_error *error)
{
    *limit = (struct pcs_time_limit){.interrupt = interrupt};
    if (seconds == 0)
        return interrupt;
    limit->deadline_s = now_s() + seconds;
    sem_init(&limit->ended, 0, 0);
    const int problem = pthread_create(&limit->thread, NULL, watch, limit);
    if (!problem)
        return &limit->stop;
    sem_destroy(&limit->ended);
    pcs_error_set(error, "cannot start a thread for the time limit: %s", strerror(problem));
    pcs_error_blame(error, problem);
    return NULL;
}

bool pcs_time_limit_end(struct pcs_time_limit *limit)
{
    if (limit->deadline_s == 0)
        return false;
    sem_post(&limit->ended);
    pthread_join(limit->thread, NULL);
    sem_destroy(&limit->ended);
    return limit->stop && !*limit->interrupt;
}
