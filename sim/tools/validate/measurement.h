/*
 * The verdict on a published measurement. Several rows can come from one measurement, such as a
 * step time and the speed-up computed from it. They count once, and agree only if all of them do.
 */
#ifndef PCS_VALIDATE_MEASUREMENT_H
#define PCS_VALIDATE_MEASUREMENT_H

#include "sim/tools/validate/experiment.h"

enum pcs_agreement {
    PCS_AGREEMENT_UNKNOWN, /**< A run failed or was not made. */
    PCS_AGREEMENT_WITHIN,  /**< Every row is within PCS_EXPERIMENT_ALLOWED. */
    PCS_AGREEMENT_MISSED,
};

struct pcs_measurement {
    int rows_n;
    const struct pcs_published_row *nearest, *furthest; /**< by difference; borrowed */
    enum pcs_agreement ours, with_free_messages;
};

/**
 * @param e       an experiment after pcs_experiment_compare()
 * @param number  from 1 to its measurements_n; 0 gives an unknown agreement if any row is
 *                unpublished
 */
struct pcs_measurement pcs_measurement_judge(const struct pcs_experiment *e, int number);

/**
 * @return "network" if free messages change the verdict, "waiting" if the measurement is met with
 *         and without them, "neither" if it is missed both ways, and "" if that is unknown
 */
const char *pcs_measurement_tests(const struct pcs_measurement *measurement);

#endif
