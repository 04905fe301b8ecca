/*
 * The load of each step, summed over the seeds. What stands out in it is not one seed's chance.
 */
#ifndef PCS_COMPARE_PROFILE_H
#define PCS_COMPARE_PROFILE_H

#include "sim/tools/compare/steps/step_log.h"

/** Zero-initialised, it is empty. */
struct pcs_step_profile {
    struct pcs_step_load *loads; /**< [steps] */
    uint32_t steps, worst_step;
    double worst_share; /**< of all waiting in that step, if it makes the answer; or 0 */
};

/** All logs must have the same steps. @return 0, or -1 when there is no memory */
int pcs_step_profile_add(struct pcs_step_profile *profile, const struct pcs_step_log *log);
void pcs_step_profile_fini(struct pcs_step_profile *profile);

/** @return whether the first @p steps are so unlike the others that they can change a gain */
bool pcs_step_profile_starts_unusually(const struct pcs_step_profile *profile, uint32_t steps);

#endif
