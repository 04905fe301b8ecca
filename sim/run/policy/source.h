/*
 * Where a policy comes from. Only the command line and the environment can name its file.
 */
#ifndef PCS_RUN_POLICY_SOURCE_H
#define PCS_RUN_POLICY_SOURCE_H

#include "sim/base/system/path.h"
#include "sim/base/text/notice.h"
#include "sim/scenario/scenario.h"

#define PCS_POLICY_VARIABLE "PCOLLSIM_POLICY"
/** Internal: pcollsim tells pcollsim-rank in which directory the policy is to work. */
#define PCS_POLICY_DIRECTORY_VARIABLE "PCOLLSIM_POLICY_DIRECTORY"

struct pcs_policy_source {
    struct pcs_file_path file; /**< absolute; "" if nothing names one */
};

/**
 * Find and check the file that @p option or else the variable names. It is not started.
 *
 * This changes the environment, so call it before there are other threads.
 *
 * @param option  the value of --policy, or NULL
 * @param python  the directory of the shipped Python packages, which is appended to PYTHONPATH if
 *                it exists; or NULL
 * @return PCS_OK, or PCS_BAD_INPUT with @p error
 */
enum pcs_status pcs_policy_source_find(struct pcs_policy_source *source, const char *option,
                                       const char *python, struct pcs_error *error);

/** @return the value for pcs_scenario.policy_file, which borrows it from @p source */
static inline const char *pcs_policy_source_file(const struct pcs_policy_source *source)
{
    return *source->file.text ? source->file.text : NULL;
}

/** For a command none of whose scenarios has a policy: refuse --policy, and warn of the variable.
 */
enum pcs_status pcs_policy_source_check_unused(const char *option,
                                               const struct pcs_notices *notices,
                                               struct pcs_error *error);

/** @return PCS_BAD_INPUT with @p error if the scenario has a label but no file */
enum pcs_status pcs_policy_check_file(const struct pcs_scenario *scenario, struct pcs_error *error);

/** Read the real time that a program may take for one answer; 0 means no limit.
 *  @return 0, or -1 with @p error */
int pcs_policy_timeout(double *seconds, struct pcs_error *error);

#endif
