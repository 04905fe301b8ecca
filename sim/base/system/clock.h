#ifndef PCS_SYSTEM_CLOCK_H
#define PCS_SYSTEM_CLOCK_H

#include <time.h>

/** @return real seconds since some moment; they never go back */
static inline double pcs_clock_s(void)
{
    struct timespec now;

    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + 1e-9 * (double)now.tv_nsec;
}

#endif
