/*
 * A stored scenario has "5e+01%" for 50 %, and must keep that text, because the run id covers it.
 * Labels show such numbers as a user would write them.
 */
#ifndef PCS_ANALYSIS_LABELS_EXPONENTS_H
#define PCS_ANALYSIS_LABELS_EXPONENTS_H

#include "sim/base/text/growing_string.h"

/**
 * Append the value of a key. Its numbers lose the exponents that printf() has given them, so
 * "1e-05s" becomes "10us". Numbers below 0.0001 that have no smaller unit keep theirs, and so does
 * a user's own spelling, such as "1e-3".
 */
void pcs_label_add_value(struct pcs_string *label, const char *value);

#endif
