/*
 * A stored scenario has "5e+01%" for 50 %, and must keep that text, because the run id covers it.
 * Labels show such quantities as a user would write them. The key decides what is a quantity, so
 * names, files and the user's own columns keep their text, whatever it looks like.
 */
#ifndef PCS_ANALYSIS_LABELS_SPELLING_H
#define PCS_ANALYSIS_LABELS_SPELLING_H

#include "sim/base/text/growing_string.h"

/** @return whether a key holds a time, a size, a rate, a share or a real number */
bool pcs_key_holds_quantity(const char *path);

/** @return whether a text has a time below 100 us in its stored spelling, such as "1e-05s" */
bool pcs_label_has_small_time(const char *text);

struct pcs_labelled_value {
    const char *key, *value;
    bool has_small_times; /**< "0.001s" becomes "1ms", because it will stand beside "10us" */
};

/**
 * Append @p text, which is a value or its abbreviation, with its quantities respelled. Numbers
 * below 0.0001 that have no smaller unit keep their exponents. A spelling that pcollsim does not
 * write, such as "1e-3" or "1000us", stays too.
 */
void pcs_label_add_value(struct pcs_string *label, const char *text, struct pcs_labelled_value of);

#endif
