/*
 * The few figures by which the training loops of two measured runs can be told apart. Their work
 * is compared separately: see real_work.h.
 */
#ifndef PCS_COMPARE_LOOP_OUTLINE_H
#define PCS_COMPARE_LOOP_OUTLINE_H

#include "workloads/import/import.h"

/** A figure that is NAN is unknown, and differs from no other. */
struct pcs_loop_outline {
    uint32_t steps;
    double synchronized_share; /**< of the steps, those with a collective besides the gradient's */
    double gradient_bytes;
};

struct pcs_loop_outline pcs_loop_outline_of(const struct pcs_import_result *measured);

/** Append what @p real has that @p expected has not, as a list of objects for the verb "has". */
void pcs_loop_list_differences(const struct pcs_loop_outline *real,
                               const struct pcs_loop_outline *expected, struct pcs_string *list);

#endif
