/*
 * The name of a rule in a comparison, which is its text in one spelling.
 */
#ifndef PCS_COMPARE_RULE_NAME_H
#define PCS_COMPARE_RULE_NAME_H

#include "sim/tools/compare/job/job.h"

/**
 * Copy a rule as people type it: "Quorum 90 %  grace = 5 ms" is "quorum 90% grace=5ms".
 *
 * @return 0, or -1 with @p error
 */
int pcs_rule_name_read(const char *text, size_t length, char name[PCS_ANSWER_TEXT_SIZE],
                       struct pcs_error *error);

/** @return the value that @p rule gives to @p key, not terminated; or NULL */
const char *pcs_rule_name_value(const char *rule, const char *key);

#endif
