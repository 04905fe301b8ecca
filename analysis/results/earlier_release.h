/*
 * Whether a file of a result folder was written with an earlier model.
 */
#ifndef PCS_ANALYSIS_RESULTS_EARLIER_RELEASE_H
#define PCS_ANALYSIS_RESULTS_EARLIER_RELEASE_H

#include "sim/base/version/releases.h"

/** @return the release that stored @p folder, if it had an earlier model; otherwise "". Blocks. */
struct pcs_release_name pcs_earlier_release(const char *folder);

#endif
