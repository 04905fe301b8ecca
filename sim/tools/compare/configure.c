/*
 * Finds the configuration in which a default rule would be advised: with a bound on its queue, and
 * with or without overlap. Each configuration is simulated, and the best one supersedes its rule.
 */
#include "sim/tools/compare/comparison.h"

/* If the position of stalls is unknown, overlap must give this many times the throughput. */
#define CLEARLY_FASTER 1.02
/* A smaller advantage does not justify a further setting. */
#define NOTICEABLY_FASTER 1.005

/* If late gradients are less late than this on average, the bound hardly ever holds a rank. */
#define BOUND_BINDS_STEPS 1.01

static double speedup_of(const struct pcs_comparison *c, int rule)
{
    return 1 + c->answer.rules[rule].more_samples.mean;
}

/* The error of a fitted network can add a loss to an interval, and so pass the advice on. */
static int advise(const struct pcs_comparison *c)
{
    struct pcs_answer widened = c->answer; /* It has no sentences yet, so nothing is shared. */

    for (int i = 1; i < c->job.rules_n; i++)
        pcs_recorded_network_widen(&c->network, &widened.rules[i].more_samples);
    return pcs_answer_advise(&widened);
}

/* @param rule  is set to the rule with these settings, which is added and simulated if it is new */
static enum pcs_status simulate_configuration(struct pcs_comparison *c, int plain,
                                              struct pcs_rule_settings settings, int *rule,
                                              struct pcs_error *error)
{
    *rule = pcs_compare_add_configuration(&c->job, plain, settings, error);
    if (*rule < 0)
        return PCS_FAILED;
    const enum pcs_status status = pcs_compare_run_new_rules(c, error);
    if (status == PCS_OK)
        pcs_compare_fill_rows(c, PCS_AS_MEASURED, &c->answer);
    return status;
}

static bool prefers_holding(const struct pcs_comparison *c, int overlapping, int holding)
{
    if (pcs_compare_knows_stalls(&c->job))
        return speedup_of(c, holding) > NOTICEABLY_FASTER * speedup_of(c, overlapping);
    return speedup_of(c, overlapping) < CLEARLY_FASTER * speedup_of(c, holding);
}

/* @param holding_wins  is set if the rule is clearly faster without overlap */
static enum pcs_status configure(struct pcs_comparison *c, int plain, bool *holding_wins,
                                 struct pcs_error *error)
{
    struct pcs_compare_rule *rules = c->job.rules;
    const struct pcs_rule_settings settings = {.is_bounded = pcs_compare_needs_bound(&c->job),
                                               .holds_buckets = pcs_compare_lacks_overlap(&c->job)};
    const struct pcs_rule_settings holding = {
        .is_bounded = settings.is_bounded,
        .holds_buckets = settings.holds_buckets || pcs_compare_overlaps(&rules[plain].scenario)};
    int first = plain, second = plain;
    enum pcs_status status = simulate_configuration(c, plain, holding, &second, error);

    /* A bound rarely adds gain, so overlap needs no further run if it loses without one, unless the
     * network is open. */
    const struct pcs_import_result *whole = c->asked.whole;
    if (status == PCS_OK &&
        (holding.holds_buckets == settings.holds_buckets || !prefers_holding(c, plain, second) ||
         (whole && whole->source != PCS_SOURCE_RECORDING && !c->asked.platform)))
        status = simulate_configuration(c, plain, settings, &first, error);
    if (status != PCS_OK)
        return status;
    const int best = prefers_holding(c, first, second) ? second : first;
    const bool is_holding_faster = speedup_of(c, second) > CLEARLY_FASTER * speedup_of(c, first);
    rules[first].is_superseded = rules[second].is_superseded = rules[plain].is_superseded = true;
    rules[best].is_superseded = false;
    rules[best].fallback = best != first ? first : 0;
    rules[plain].configured = best;
    rules[plain].gains_by_holding = is_holding_faster;
    *holding_wins |= is_holding_faster;
    pcs_compare_fill_rows(c, PCS_AS_MEASURED, &c->answer);
    return PCS_OK;
}

static bool awaits_configuration(const struct pcs_comparison *c, int rule)
{
    return rule > 0 && rule < c->job.rules_n && c->job.rules[rule].configured == 0 &&
           pcs_compare_is_configurable(&c->job, rule);
}

/* @return the next rule whose configuration could change the advice, or -1 */
static int find_next(const struct pcs_comparison *c, bool holding_wins)
{
    const int advised = advise(c);

    if (awaits_configuration(c, advised))
        return advised;
    if (advised >= 0 && pcs_answer_is_cautious(&c->answer.rules[advised]))
        return -1;
    /* If overlap holds one rule back, the figures of the others are too low as well. */
    for (int i = 1; holding_wins && i < c->job.rules_n; i++)
        if (awaits_configuration(c, i))
            return i;
    return -1;
}

/* @return the fastest cautious rule even if it gains nothing, or else the freshest one; or -1 */
static int find_first(const struct pcs_comparison *c)
{
    const struct pcs_answer_rule *rows = c->answer.rules;
    int best = -1;

    for (int i = 1; i < c->job.rules_n; i++) {
        if (!awaits_configuration(c, i))
            continue;
        const bool is_cautious = pcs_answer_is_cautious(&rows[i]);
        if (best < 0 || (pcs_answer_is_cautious(&rows[best])
                             ? is_cautious && speedup_of(c, i) > speedup_of(c, best)
                             : is_cautious || rows[i].on_time.mean > rows[best].on_time.mean))
            best = i;
    }
    return best;
}

/* The plain rule shows what the bound costs, unless its overlap hides that. */
static enum pcs_status find_unbounded(struct pcs_comparison *c, struct pcs_error *error)
{
    const int advised = advise(c);
    const int plain = advised > 0 && advised < c->job.rules_n ? c->job.rules[advised].plain : 0;

    if (plain == 0 || !pcs_compare_needs_bound(&c->job))
        return PCS_OK;
    c->unbounded = plain;
    if (!c->job.rules[plain].gains_by_holding ||
        c->answer.rules[advised].age_max_steps < PCS_COMPARE_STALENESS ||
        c->answer.rules[advised].late_by_steps < BOUND_BINDS_STEPS)
        return PCS_OK;
    const struct pcs_rule_settings holding = {.holds_buckets = true};
    const enum pcs_status status = simulate_configuration(c, plain, holding, &c->unbounded, error);
    if (status == PCS_OK)
        c->job.rules[c->unbounded].is_superseded = !c->job.rules[c->unbounded].is_named;
    return status;
}

enum pcs_status pcs_compare_configure(struct pcs_comparison *c, struct pcs_error *error)
{
    bool holding_wins = false;

    c->plain_advice = advise(c);
    if (c->plain_advice >= c->job.rules_n)
        c->plain_advice = -1;
    for (int rule = find_first(c); rule > 0; rule = find_next(c, holding_wins)) {
        const enum pcs_status status = configure(c, rule, &holding_wins, error);
        if (status != PCS_OK)
            return status;
    }
    return find_unbounded(c, error);
}
