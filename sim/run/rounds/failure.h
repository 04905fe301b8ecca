/*
 * The failures that all parts of the round-level model report in the same words.
 */
#ifndef PCS_RUN_ROUNDS_FAILURE_H
#define PCS_RUN_ROUNDS_FAILURE_H

#include <stdatomic.h>

#include "sim/base/text/error.h"

/** @return PCS_FAILED, with @p error, if @p stop is not NULL and has been set */
static inline enum pcs_status pcs_rounds_poll_stop(const atomic_bool *stop, struct pcs_error *error)
{
    if (!stop || !atomic_load_explicit(stop, memory_order_relaxed))
        return PCS_OK;
    pcs_error_set(error, "the run was stopped");
    return PCS_FAILED;
}

#endif
