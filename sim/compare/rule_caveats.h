/*
 * The caveats of a comparison: the evidence of each row, for the table in analysis/finding.
 */
#ifndef PCS_COMPARE_RULE_CAVEATS_H
#define PCS_COMPARE_RULE_CAVEATS_H

#include "sim/compare/comparison.h"

/** Name the caveats of each row of a chosen answer, and word those that its reader needs.
 *  @return 0, or -1 when out of memory */
int pcs_compare_add_caveats(struct pcs_comparison *c);

#endif
