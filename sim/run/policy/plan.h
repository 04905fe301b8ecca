/*
 * A policy that is a table: the decisions.csv of an earlier run, or a handwritten plan.
 */
#ifndef PCS_RUN_POLICY_PLAN_H
#define PCS_RUN_POLICY_PLAN_H

#include "sim/base/text/notice.h"
#include "sim/run/policy/decision.h"

struct pcs_policy_plan;

/** @return whether the policy at @p path is a table, and not a program */
bool pcs_policy_is_plan(const char *path);

/**
 * If the policy at @p path is a table, warn of the columns that it ignores. Blocks. The faults of
 * the file are left to pcs_policy_plan_read().
 */
void pcs_policy_plan_warn(const char *path, const struct pcs_notices *notices);

/** Read and check all rows of the scenario's policy_file. @return NULL with @p error */
struct pcs_policy_plan *pcs_policy_plan_read(const struct pcs_scenario *scenario,
                                             struct pcs_error *error);
/** NULL is allowed. */
void pcs_policy_plan_destroy(struct pcs_policy_plan *plan);

/**
 * Hand the decision about @p round over to the caller, who asks about each round at most once.
 *
 * @return 0; -1 with @p error if there is no such row
 */
int pcs_policy_plan_take(struct pcs_policy_plan *plan, uint32_t round, double now_s,
                         struct pcs_decision *decision, struct pcs_error *error);

/** Say how far the rounds were from the table's times, if they were. That is no error, because a
 *  later release may move the times of the same job by any amount. */
void pcs_policy_plan_print_drift(const struct pcs_policy_plan *plan, FILE *out);

#endif
