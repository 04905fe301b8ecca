/*
 * The advice to check an approximate result by simulating every message. That can take hours, so
 * every command gives it in these words, with its cost.
 */
#ifndef PCS_ANALYSIS_FINDING_EXACT_CHECK_H
#define PCS_ANALYSIS_FINDING_EXACT_CHECK_H

#include <stdint.h>

#include "sim/base/text/growing_string.h"

/** The cost of the same work with --machine built-in. All zero means "not known". */
struct pcs_exact_check {
    double messages, processor_s;
    uint32_t steps; /**< 0 unless the user chooses them */
};

/** Append whole sentences. They propose fewer steps if the cost is high or not known. */
void pcs_exact_check_advise(const struct pcs_exact_check *check, struct pcs_string *out);

/** Append an estimated time, such as "roughly 1.5 h" or "less than 1 s". */
void pcs_rough_time_add(double seconds, struct pcs_string *out);

#endif
