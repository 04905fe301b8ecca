/*
 * Rules as users type them: KIND [ARRIVALS] [KEY=VALUE ...], as in "quorum 75% max_staleness=2".
 * The keys are those of a scenario's `collective` section. Nothing here allocates or blocks.
 */
#ifndef PCS_RULES_SPELLING_H
#define PCS_RULES_SPELLING_H

#include "sim/kinds/rules/rule.h"

/** The sync_period of a partial rule that sets no bound, so that no rank falls far behind. */
#define PCS_RULE_SYNC_PERIOD 32

#define PCS_RULE_MESSAGE_SIZE 256

/** One word of a rule. The strings are not terminated; print them with "%.*s". */
struct pcs_rule_setting {
    const char *key, *value;
    int key_length, value_length;
};

/**
 * Advance @p setting, which starts zeroed, to the next word of @p text. A word without "=" has the
 * key "kind" if it is the first one, and "arrivals" otherwise.
 *
 * @return false at the end of the text
 */
bool pcs_rule_next_setting(const char *text, struct pcs_rule_setting *setting);

/**
 * Parse a rule that a job of @p ranks ranks can run with in-order results: sync, solo, majority or
 * quorum. These are exactly the rules that pcoll_torch.attach() accepts.
 *
 * @return 0, or -1 with the cause in @p message
 */
int pcs_rule_parse(const char *text, int ranks, struct pcs_rule *rule,
                   char message[PCS_RULE_MESSAGE_SIZE]);

/**
 * The same for libpcoll, which can also skip steps and run without a bound. It accepts the kind
 * backup-workers, next_step=newest and sync_period=none as well.
 */
int pcs_rule_parse_for_library(const char *text, int ranks, struct pcs_rule *rule,
                               char message[PCS_RULE_MESSAGE_SIZE]);

/** Set @p rule to the defaults of the kind @p name. @return whether libpcoll can run that kind */
bool pcs_rule_find_kind(const char *name, struct pcs_rule *rule);

/** @return whether parsing adds PCS_RULE_SYNC_PERIOD to a text with the settings of @p rule */
bool pcs_rule_gets_sync_period(const struct pcs_rule *rule);

#endif
