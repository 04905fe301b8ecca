/*
 * A rule says when a round starts and what happens to late gradients. This file translates a rule
 * into settings of the protocol core for real programs (libpcoll and pcoll_torch), which run for an
 * unknown number of steps and may pause. All functions are pure.
 */
#ifndef PCS_RULES_RULE_H
#define PCS_RULES_RULE_H

#include "sim/kinds/kinds.h"
#include "sim/pcoll/core/core.h"

struct pcs_rule {
    enum pcs_kind kind;
    struct pcs_amount drawn;
    struct pcs_amount arrivals; /**< among the drawn ranks */
    double grace_s;
    bool grace_from_first;
    enum pcoll_late late;
    bool newest_step;       /**< a late rank skips the steps that it has missed */
    bool holds_buckets;     /**< overlap=false: a rank arrives with its last bucket */
    uint32_t sync_period;   /**< 0 for none */
    uint32_t max_staleness; /**< in rounds, or PCOLL_UNBOUNDED */
};

enum pcs_rule_fault {
    PCS_RULE_VALID,
    PCS_RULE_BAD_DRAWN,     /**< not from 1 to the number of ranks */
    PCS_RULE_BAD_ARRIVALS,  /**< not from 1 to the number of drawn ranks */
    PCS_RULE_BAD_GRACE,     /**< negative or NaN, or the round waits for all drawn ranks anyway */
    PCS_RULE_BAD_STALENESS, /**< bounded although late gradients are dropped */
};

/** @return the defaults of @p kind from the table of kinds; a quorum has no default arrivals */
struct pcs_rule pcs_rule_of_kind(enum pcs_kind kind);

/** Fill @p core for a job of @p ranks ranks, even if the rule is invalid. @return the first fault
 */
enum pcs_rule_fault pcs_rule_to_core(const struct pcs_rule *rule, int ranks,
                                     struct pcoll_core_settings *core);

/** @return the most rounds by which a gradient can be late under @p core, or PCOLL_UNBOUNDED.
 *  Zero means that the rule is equivalent to sync. */
uint32_t pcs_rule_max_lag(const struct pcoll_core_settings *core, int ranks);

#endif
