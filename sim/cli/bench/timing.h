/*
 * Timing child processes. Each benchmark is a process of its own, so its start counts as it does
 * for users.
 */
#ifndef PCS_CLI_BENCH_TIMING_H
#define PCS_CLI_BENCH_TIMING_H

#include <stdatomic.h>
#include <stddef.h>

#include "sim/base/text/error.h"

#define PCS_BENCH_REPETITIONS_MAX 99

/** For "%.*f": 9.1, 13. */
#define PCS_TWO_DIGITS(value) (value) < 9.95, (value)

/** What one program has taken in each repetition. */
struct pcs_timing {
    size_t n;
    double cpu_s[PCS_BENCH_REPETITIONS_MAX], memory_bytes[PCS_BENCH_REPETITIONS_MAX];
    double instructions; /**< of the last repetition, if it ran under callgrind */
    double announced_s;  /**< the processor time that `compare` announced last, or 0 */
};

struct pcs_bench_session {
    size_t repetitions;
    char *program;          /**< the path of this executable */
    char *directory;        /**< temporary; the programs run in it */
    struct pcs_error error; /**< of the first run that failed, or empty */
};

/** Run a command and add a repetition to @p timing. @return 0, or -1 with the session's error */
int pcs_timing_add(struct pcs_timing *timing, struct pcs_bench_session *session,
                   const char *const *argv, const atomic_bool *stop);

/** Call @p measure for 0 to n - 1 in turn, with progress. @return an exit code, after a message */
int pcs_bench_measure_all(struct pcs_bench_session *session, size_t n,
                          void (*measure)(void *context, size_t i, const atomic_bool *stop),
                          void *context);

/** All three are NAN if there are no values or one is NAN. */
struct pcs_bench_spread {
    double low, median, high;
};
struct pcs_bench_spread pcs_bench_spread_of(const double *values, size_t n);

/** @return the processor time of @p a divided by that of @p b in the same repetition */
struct pcs_bench_spread pcs_timing_ratio(const struct pcs_timing *a, const struct pcs_timing *b);

#endif
