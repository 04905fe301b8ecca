/*
 * The contents of a calibration, for the recurrence.
 */
#ifndef PCS_RUN_ROUNDS_CALIBRATION_H
#define PCS_RUN_ROUNDS_CALIBRATION_H

#include "sim/run/rounds/probe.h"
#include "sim/run/rounds/rounds.h"

struct pcs_rounds_calibration {
    double hop_s;         /**< for a token or a report to reach a distant rank and be noticed */
    double spread_s;      /**< the greatest of any bucket */
    bool in_turn;         /**< a rank's buckets run one after the other, as on GPUs */
    bool is_extrapolated; /**< some probe had fewer ranks than the job */
    /** Of each bucket, in the order in which the backward pass produces them. Hierarchical SGD
     *  has a single bucket, and an entry for each level instead. */
    struct pcs_durations durations[];
};

/** Which durations a run uses: the validity test also tries the extremes. */
enum pcs_pace { PCS_PACE_CALIBRATED, PCS_PACE_FASTEST, PCS_PACE_SLOWEST };

/** @return the durations at @p index for a run at this pace */
struct pcs_durations pcs_calibration_durations(const struct pcs_rounds_calibration *calibration,
                                               int index, enum pcs_pace pace);

#endif
