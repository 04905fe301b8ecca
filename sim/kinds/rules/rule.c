#include "sim/kinds/rules/rule.h"

#include <string.h>

static bool has_default(const struct pcs_kind_row *row, const char *key, const char *expected)
{
    char value[PCS_KIND_SETTING_SIZE];
    return pcs_kind_setting(row, key, value) && strcmp(value, expected) == 0;
}

/* The amount is zero if the kind has no default for the key. */
static struct pcs_amount default_amount(const struct pcs_kind_row *row, const char *key)
{
    char value[PCS_KIND_SETTING_SIZE];
    struct pcs_amount amount = {};
    if (pcs_kind_setting(row, key, value))
        (void)pcs_amount_read(value, &amount);
    return amount;
}

struct pcs_rule pcs_rule_of_kind(enum pcs_kind kind)
{
    const struct pcs_kind_row *row = pcs_kind_row(kind);
    const bool drops = has_default(row, "late", "drop");
    return (struct pcs_rule){.kind = kind,
                             .drawn = default_amount(row, "drawn"),
                             .arrivals = default_amount(row, "arrivals"),
                             .late = drops ? PCOLL_LATE_DROP : PCOLL_LATE_ACCUMULATE,
                             .newest_step = has_default(row, "next_step", "newest"),
                             .max_staleness = PCOLL_UNBOUNDED};
}

static enum pcoll_grace grace_of(const struct pcs_rule *rule)
{
    if (!(rule->grace_s > 0))
        return PCOLL_GRACE_NONE;
    return rule->grace_from_first ? PCOLL_GRACE_FROM_FIRST : PCOLL_GRACE_FROM_ENOUGH;
}

enum pcs_rule_fault pcs_rule_to_core(const struct pcs_rule *rule, int ranks,
                                     struct pcoll_core_settings *core)
{
    const struct pcs_kind_row *row = pcs_kind_row(rule->kind);
    const int drawn_n = pcs_amount_of(&rule->drawn, ranks);
    *core = (struct pcoll_core_settings){
        .drawn_n = drawn_n,
        .arrivals_n = pcs_kind_arrivals(row, &rule->arrivals, drawn_n),
        .grace = grace_of(rule),
        .late = rule->late,
        /* waits_for_all would send no tokens, which paused ranks need in order to join a round. */
        .sync_period = row->start == PCS_START_ALL ? 1 : rule->sync_period,
        .max_staleness = rule->max_staleness,
        .steps = UINT32_MAX - 1,
        .pauses = true};

    if (drawn_n < 1 || drawn_n > ranks)
        return PCS_RULE_BAD_DRAWN;
    if (core->arrivals_n < 1 || core->arrivals_n > drawn_n)
        return PCS_RULE_BAD_ARRIVALS;
    if (rule->grace_s != 0 && (core->grace == PCOLL_GRACE_NONE || core->arrivals_n == drawn_n))
        return PCS_RULE_BAD_GRACE;
    if (rule->max_staleness != PCOLL_UNBOUNDED && rule->late == PCOLL_LATE_DROP)
        return PCS_RULE_BAD_STALENESS;
    return PCS_RULE_VALID;
}

uint32_t pcs_rule_max_lag(const struct pcoll_core_settings *core, int ranks)
{
    if (core->arrivals_n == ranks)
        return 0;
    const uint32_t by_period = core->sync_period > 0 ? core->sync_period - 1 : PCOLL_UNBOUNDED;
    return by_period < core->max_staleness ? by_period : core->max_staleness;
}
