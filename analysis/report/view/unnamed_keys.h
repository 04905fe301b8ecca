/*
 * The name of a row has only the keys that tell the rows apart. Unless a report lists the other
 * keys that differ, its reader blames the named ones for every difference.
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_UNNAMED_KEYS_H
#define PCS_ANALYSIS_REPORT_VIEW_UNNAMED_KEYS_H

#include "analysis/report/settings.h"

/** Add a sentence on those keys to @p legend, if there are any. A kind, a name or a policy stands
 *  for all the keys of its rows. */
void pcs_report_explain_unnamed_keys(const struct pcs_report *report,
                                     const struct pcs_settings *settings,
                                     struct pcs_string *legend);

#endif
