/*
 * A partial kind copies its gradient in and its result out, at a cost that is assumed by default.
 * Rivals that work in place do not, so a lead over them can rest on that assumption.
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_ASSUMED_COPIES_H
#define PCS_ANALYSIS_REPORT_VIEW_ASSUMED_COPIES_H

#include "analysis/report/view/report_view.h"

/** Append a note on the nearest tie, if real machines copy slowly enough to cause one. */
void pcs_report_note_copies(const struct pcs_report *report, struct pcs_report_view *view);

#endif
