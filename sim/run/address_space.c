#include "sim/run/address_space.h"

#include <malloc.h>
#include <math.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#include "sim/base/system/path.h"

/* A thread's arena in glibc grows by 64 MiB, and briefly maps twice as much to align them. */
#define ARENA_BYTES (128 * 0x1p20)
/* A worker may start a second thread for its time limit. */
#define STACKS_PER_WORKER 2

enum statm_field { STATM_SIZE = 0, STATM_DATA = 5 };

/* @return INFINITY if it is not known */
static double used_bytes(enum statm_field field)
{
    char line[256], *next = line;
    double pages = INFINITY;

    if (!pcs_path_read_start("/proc/self/statm", line, sizeof line))
        return INFINITY;
    for (int i = 0; i <= (int)field; i++)
        pages = (double)strtoull(next, &next, 10);
    return pages * (double)sysconf(_SC_PAGESIZE);
}

static double free_bytes(int resource, enum statm_field field)
{
    struct rlimit limit;

    if (getrlimit(resource, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
        return INFINITY;
    return (double)limit.rlim_cur - used_bytes(field);
}

/* The default size follows `ulimit -s`. */
static double stack_bytes(void)
{
    pthread_attr_t attributes;
    size_t bytes = 0;

    pthread_attr_init(&attributes);
    pthread_attr_getstacksize(&attributes, &bytes);
    pthread_attr_destroy(&attributes);
    return (double)bytes;
}

int pcs_address_space_threads(int wanted, double work_bytes)
{
    const double room =
        fmin(free_bytes(RLIMIT_AS, STATM_SIZE), free_bytes(RLIMIT_DATA, STATM_DATA));
    const double each = work_bytes + ARENA_BYTES + STACKS_PER_WORKER * stack_bytes();

#ifdef __GLIBC__
    if (room < 2 * each)
        mallopt(M_ARENA_MAX, 1);
#endif
    return (int)fmax(fmin(wanted, room / each), 1);
}
