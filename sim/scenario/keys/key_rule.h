/*
 * Lists of rules between the keys of a scenario.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_RULE_H
#define PCS_SCENARIO_KEYS_KEY_RULE_H

#include "sim/scenario/keys/key.h"

struct pcs_key_rule {
    bool is_broken;
    const char *path; /**< of the key to change; NULL ends a list */
    const char *text; /**< what is wrong, and what was expected */
};

/** @return the path of the first broken rule of a list, with its text in @p why; or NULL */
static inline const char *pcs_key_rules_find_broken(const struct pcs_key_rule *rule,
                                                    struct pcs_phrase *why)
{
    while (rule->path && !rule->is_broken)
        rule++;
    if (rule->path)
        pcs_phrase_add(why, "%s", rule->text);
    return rule->path;
}

#endif
