/*
 * Adds up the rows of a simulation as they come. Only the steps that are under way are held.
 */
#ifndef PCS_COMPARE_MEASURE_H
#define PCS_COMPARE_MEASURE_H

#include "sim/run/rounds/rounds.h"
#include "sim/run/simulate.h"
#include "sim/tools/compare/answer/answer.h"

/** Optional outputs of a simulation; zero-initialised, none is wanted. */
struct pcs_compare_observer {
    /** Is called for each rank and step, in the order of steps. A skipped step returns at 0. */
    void (*step)(void *context, const struct pcs_timeline_step *step, int64_t taken_round);
    void *context;
    uint32_t steps;  /**< only steps below this number are reported */
    double *counted; /**< [ranks]: is set to the share of each rank's steps that count */
};

/** Simulate once. Blocks. Message-level machines use only the scenario and the stop flag of @p run.
 */
enum pcs_status pcs_compare_measure(enum pcs_simulator machine, struct pcs_rounds_run run,
                                    const struct pcs_compare_observer *observer,
                                    struct pcs_answer_sample *sample, struct pcs_error *error);

#endif
