/*
 * The own times of a real run and of the measured workload, for the test of equal work.
 */
#ifndef PCS_COMPARE_REAL_WORK_H
#define PCS_COMPARE_REAL_WORK_H

#include "analysis/report/own_times.h"
#include "workloads/import/import.h"

/** Both tables cover the ranks that both runs have. They own their calls, and have no names. */
struct pcs_real_work {
    struct pcs_own_table real, measured;
};

/** Blocks. The work must be released whatever the result. @return 0, or -1 when out of memory */
int pcs_real_work_init(struct pcs_real_work *work, const struct pcs_import_result *real,
                       const struct pcs_import_result *measured);
void pcs_real_work_fini(struct pcs_real_work *work);

#endif
