/*
 * The kinds with which a report compares the others, unless the user names one.
 */
#ifndef PCS_KINDS_BASELINES_H
#define PCS_KINDS_BASELINES_H

#include <stdcountof.h>

#include "sim/kinds/kinds.h"

/** The first of them that has run is the baseline. */
static const enum pcs_kind pcs_baseline_kinds[] = {PCS_KIND_SYNC, PCS_KIND_MPI, PCS_KIND_DENSE};

#define PCS_BASELINE_KINDS_N countof(pcs_baseline_kinds)

#endif
