/*
 * For LD_PRELOAD: makes one allocation fail. Allocations are told apart by their innermost callers,
 * and the first allocation of caller number PCS_TEST_FAILING_CALLER fails. That creates the file
 * PCS_TEST_FAILURE_MARK, which holds the call stack.
 */
#include <errno.h>
#include <execinfo.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

#define EXPORTED __attribute__((visibility("default")))
#define FRAMES 6
#define CALLERS_MAX 65536

void *real_malloc(size_t size) __asm__("__libc_malloc");
void *real_calloc(size_t n, size_t size) __asm__("__libc_calloc");
void *real_realloc(void *old, size_t size) __asm__("__libc_realloc");

/* malloc() has no argument that could hold this state. */
/* NOLINTBEGIN(cppcoreguidelines-avoid-non-const-global-variables) */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static uintptr_t callers[CALLERS_MAX];
static long callers_left; /* until the failure; 0 before the start and after the failure */
/* NOLINTEND(cppcoreguidelines-avoid-non-const-global-variables) */

__attribute__((constructor)) static void start(void)
{
    const char *number = getenv("PCS_TEST_FAILING_CALLER");
    const long wanted = number ? strtol(number, NULL, 10) : 0;
    void *frame;

    backtrace(&frame, 1); /* The first call allocates. */
    unsetenv("LD_PRELOAD");
    callers_left = wanted;
}

static bool is_new_caller(void *const *frames, int n)
{
    uintptr_t hash = 1;

    for (int i = 0; i < n; i++)
        hash = 1000003 * hash + (uintptr_t)frames[i];
    size_t slot = hash % CALLERS_MAX;
    while (callers[slot] != 0 && callers[slot] != hash)
        slot = (slot + 1) % CALLERS_MAX;
    const bool is_new = callers[slot] == 0;
    callers[slot] = hash;
    return is_new;
}

static bool must_fail(void)
{
    void *frames[2 * FRAMES];

    pthread_mutex_lock(&lock);
    const bool fails =
        callers_left > 0 && is_new_caller(frames, backtrace(frames, FRAMES)) && --callers_left == 0;
    pthread_mutex_unlock(&lock);
    const char *path = fails ? getenv("PCS_TEST_FAILURE_MARK") : NULL;
    if (path) {
        const int mark = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0666);
        backtrace_symbols_fd(frames, backtrace(frames, 2 * FRAMES), mark);
        close(mark);
        errno = ENOMEM;
    }
    return fails;
}

EXPORTED void *malloc(size_t size)
{
    return must_fail() ? NULL : real_malloc(size);
}

EXPORTED void *calloc(size_t nmemb, size_t size)
{
    return must_fail() ? NULL : real_calloc(nmemb, size);
}

EXPORTED void *realloc(void *ptr, size_t size)
{
    return must_fail() ? NULL : real_realloc(ptr, size);
}
