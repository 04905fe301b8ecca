/*
 * The values of varied keys that stored scenarios omit as defaults, such as `slow_hosts: 0`. They
 * label rows and plots, but play no part in grouping and pairing. For those, plain_keys.h does the
 * opposite, and leaves stated defaults out.
 */
#ifndef PCS_ANALYSIS_REPORT_STATED_DEFAULTS_H
#define PCS_ANALYSIS_REPORT_STATED_DEFAULTS_H

#include "analysis/report/report.h"

/** Fill the `defaults` of the result folders, once `varied` is known.
 *  @return 0, or -1 when out of memory */
int pcs_report_find_stated_defaults(struct pcs_report *report);

#endif
