/*
 * The steps that the simulated job goes through: a log or a resample of it, repeated if it is short
 * and copied if the job is larger. Times are computed on demand, so a sequence is small.
 * A short log is repeated up to PCS_COPIES_STEPS, so that it does not matter where it starts.
 */
#ifndef PCS_COMPARE_SEQUENCE_H
#define PCS_COMPARE_SEQUENCE_H

#include "sim/tools/compare/steps/step_log.h"

struct pcs_sequence_spec {
    uint64_t seed;
    bool is_resampled; /**< joins ten random blocks, each a tenth of the log */
    bool omits_step;
    uint32_t omitted_step;
    bool shifts_levels; /**< a copy also shifts what the measured ranks did together */
    bool is_balanced;   /**< the work of each step is spread evenly over all GPUs */
};

struct pcs_sequence {
    const struct pcs_step_log *log; /**< borrowed */
    uint32_t pass_steps;            /**< of one pass through the log */
    uint32_t steps;                 /**< of all passes; positions beyond them wrap around */
    uint32_t *order;                /**< [pass_steps]: the log's step at each position */
    struct pcs_shifts shifts;       /**< empty unless there are copies */
    bool shifts_levels, is_balanced;
    struct pcs_step_load *loads; /**< [steps], over all ranks of the job */
    struct pcs_step_load mean;   /**< of the loads */
};

void pcs_sequence_init(struct pcs_sequence *sequence, const struct pcs_step_log *log,
                       const struct pcs_sequence_spec *spec);
void pcs_sequence_fini(struct pcs_sequence *sequence);

/**
 * Write the time of each rank of the job at @p position.
 *
 * @param pauses_s  if not NULL, receives the part of each time that is a pause, which @p times_s
 *                  then leaves out; the log must have pauses. If it has backward shares instead,
 *                  this is all the time before the first bucket.
 */
void pcs_sequence_times(const struct pcs_sequence *sequence, uint32_t position, double *times_s,
                        double *pauses_s);

/** @return whether the step at @p position begins with a barrier */
bool pcs_sequence_has_barrier(const struct pcs_sequence *sequence, uint32_t position);

/** Multiply the times of each rank of the job by its factor. A copy can be slow too, so the copies
 *  of the sequence @p spec become ranks of the log. */
void pcs_sequence_slow_down(struct pcs_step_log *log, const struct pcs_sequence_spec *spec,
                            const double *factors);

#endif
