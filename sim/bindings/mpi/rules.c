#include "sim/bindings/mpi/rules.h"

#include <string.h>

#include "sim/kinds/rules/rule.h"

static const enum pcs_kind kinds[] = {[PCOLL_MAJORITY] = PCS_KIND_MAJORITY,
                                      [PCOLL_SOLO] = PCS_KIND_SOLO,
                                      [PCOLL_QUORUM] = PCS_KIND_QUORUM,
                                      [PCOLL_BACKUP_WORKERS] = PCS_KIND_BACKUP_WORKERS,
                                      [PCOLL_SYNC] = PCS_KIND_SYNC};
#define KINDS_N (sizeof kinds / sizeof *kinds)

static const enum pcoll_late late_policies[] = {[PCOLL_REPLACE_LATE] = PCOLL_LATE_REPLACE,
                                                [PCOLL_DROP_LATE] = PCOLL_LATE_DROP,
                                                [PCOLL_KEEP_LATE] = PCOLL_LATE_ACCUMULATE};

static const int fault_codes[] = {[PCS_RULE_BAD_DRAWN] = PCOLL_ERR_DRAWN,
                                  [PCS_RULE_BAD_ARRIVALS] = PCOLL_ERR_ARRIVALS,
                                  [PCS_RULE_BAD_GRACE] = PCOLL_ERR_GRACE,
                                  [PCS_RULE_BAD_STALENESS] = PCOLL_ERR_STALENESS};

/* An option that is zero leaves the default of the kind. */
static struct pcs_rule rule_of(const struct pcoll_options *o)
{
    struct pcs_rule rule = pcs_rule_of_kind(kinds[o->kind]);
    if (o->drawn != 0)
        rule.drawn = (struct pcs_amount){.n = o->drawn};
    if (o->arrivals != 0)
        rule.arrivals = (struct pcs_amount){.n = o->arrivals};
    if (o->late != PCOLL_ADD_LATE)
        rule.late = late_policies[o->late];
    if (o->staleness_max > 0)
        rule.max_staleness = o->staleness_max;
    rule.grace_s = o->grace_s;
    rule.grace_from_first = o->grace_from_first;
    rule.sync_period = o->sync_period;
    return rule;
}

/* newest_step describes the program's loop, so it also applies to a rule that is given as text. */
static int choose_rule(const struct pcoll_options *o, int ranks, struct pcs_rule *rule,
                       char why[PCOLL_DETAIL_SIZE])
{
    int status = PCOLL_SUCCESS;
    if (o->rule && *o->rule)
        status = pcoll_rule_parse(o, ranks, rule, why);
    else if ((size_t)o->kind >= KINDS_N || (unsigned)o->late > PCOLL_KEEP_LATE)
        status = PCOLL_ERR_KIND;
    else
        *rule = rule_of(o);
    rule->newest_step = rule->newest_step || o->newest_step;
    return status;
}

static enum pcoll_result result_of(const struct pcoll_options *o)
{
    if (o->in_order)
        return PCOLL_RESULT_IN_ORDER;
    return o->newest_sum ? PCOLL_RESULT_LATEST : PCOLL_RESULT_CUMULATIVE;
}

int pcoll_rules_read(const struct pcoll_options *o, int ranks, size_t count,
                     struct pcoll_spec *spec, char spelling[PCOLL_RULE_TEXT_SIZE],
                     char why[PCOLL_DETAIL_SIZE])
{
    struct pcs_rule rule = {0};
    const int status = choose_rule(o, ranks, &rule, why);
    if (status != PCOLL_SUCCESS)
        return status;
    *spec = (struct pcoll_spec){.grace_s = rule.grace_s,
                                .count = count,
                                .newest_step = rule.newest_step,
                                .result = result_of(o)};
    const bool is_named = o->schedule && strcmp(o->schedule, "auto") != 0;
    spec->schedule = is_named ? pcoll_schedule_find(o->schedule) : PCOLL_RULES_AUTO_SCHEDULE;
    if (is_named && spec->schedule == PCOLL_SCHEDULE_LAST)
        return PCOLL_ERR_SCHEDULE;
    const enum pcs_rule_fault fault = pcs_rule_to_core(&rule, ranks, &spec->core);
    if (fault != PCS_RULE_VALID)
        return fault_codes[fault];
    if (o->in_order && (rule.newest_step || o->newest_sum))
        return PCOLL_ERR_IN_ORDER;
    /* Written so that a value that is no number is refused, too. */
    if (!(o->timeout_s >= 0))
        return PCOLL_ERR_TIMEOUT_OPTION;
    if (!(o->poll_max_s >= 0 && o->poll_max_s <= 0.1))
        return PCOLL_ERR_POLL;
    return pcoll_rule_spell(&rule, spelling);
}

bool pcoll_rules_wait_for_some(const struct pcoll_core_settings *core, int ranks)
{
    const uint32_t lag = pcs_rule_max_lag(core, ranks);
    const bool never_waits =
        core->arrivals_n == 1 && core->drawn_n == ranks && lag == PCOLL_UNBOUNDED;
    return lag > 0 && !never_waits;
}
