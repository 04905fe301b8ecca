/*
 * Many pieces of work on all processors, while the main thread watches over signals and time.
 */
#ifndef PCS_RUN_BATCH_H
#define PCS_RUN_BATCH_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/text/progress_line.h"

/** Is called on the thread that runs the batch. Zero-initialised, it shows nothing. */
struct pcs_batch_display {
    /** Is called about once per second. */
    void (*update)(const void *context, const struct pcs_progress_status *status);
    void (*end)(const void *context);
    const void *context;
};

/** The share of a batch that is done, to which the threads add. It starts at zero. */
struct pcs_batch_share {
    _Atomic uint64_t units;
};

void pcs_batch_share_add(struct pcs_batch_share *share, double more);

struct pcs_batch {
    size_t n;    /**< pieces */
    int threads; /**< at once; 0: one for each processor that we may use */
    /** The address space of the largest piece. Under a ulimit, only the threads that fit start. */
    double address_bytes;
    struct pcs_batch_display display;
    const struct pcs_batch_share *share; /**< NULL: no remaining time is shown */
    /** Do piece @p i; on several threads at once, in any order. Ends soon once @p stop is true. */
    void (*work)(void *context, size_t i, const atomic_bool *stop);
    void *context;
};

/** @return how many we may use */
int pcs_processors(void);

/**
 * Blocks until all is done, or until a signal that would end the process: then what is under way is
 * stopped, and the rest is not begun.
 *
 * @return 0, or that signal
 */
int pcs_batch_run(const struct pcs_batch *batch);

#endif
