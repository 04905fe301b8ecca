#include "sim/bindings/mpi/rule_text.h"

#include <inttypes.h>
#include <locale.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text/quantity.h"
#include "sim/kinds/rules/spelling.h"

/* Switch the calling thread to the C locale. @return its previous locale; 0 if there is no memory
 */
static locale_t enter_c_locale(void)
{
    const locale_t plain = newlocale(LC_ALL_MASK, "C", (locale_t)0);
    return plain ? uselocale(plain) : plain;
}

static void leave_c_locale(locale_t previous)
{
    freelocale(uselocale(previous));
}

/* ---- parsing --------------------------------------------------------------------------------- */

static bool has_key(const char *text, const char *key)
{
    for (struct pcs_rule_setting s = {}; pcs_rule_next_setting(text, &s);)
        if ((size_t)s.key_length == strlen(key) && memcmp(s.key, key, strlen(key)) == 0)
            return true;
    return false;
}

static bool has_foreign_kind(const char *text)
{
    struct pcs_rule_setting first = {};
    char kind[PCS_KIND_SETTING_SIZE];
    if (!pcs_rule_next_setting(text, &first))
        return false;
    snprintf(kind, sizeof kind, "%.*s", first.value_length, first.value);
    struct pcs_rule ignored;
    return pcs_kind_find(kind) && !pcs_rule_find_kind(kind, &ignored);
}

/* @return NULL, or why a rule that is spelled correctly does not suit the program */
static const char *find_conflict(const struct pcoll_options *o, const struct pcs_rule *rule)
{
    if (rule->holds_buckets && o->buckets > 1)
        return "overlap=false is not available, because the program decides when it posts a bucket";
    if (!o->in_order && has_key(o->rule, "result"))
        return "result=in-order needs a program that sets options.in_order";
    return NULL;
}

int pcoll_rule_parse(const struct pcoll_options *o, int ranks, struct pcs_rule *rule,
                     char why[PCOLL_DETAIL_SIZE])
{
    char message[PCS_RULE_MESSAGE_SIZE];
    const locale_t previous = enter_c_locale();
    if (!previous)
        return PCOLL_ERR_MEMORY;
    const bool is_valid = pcs_rule_parse_for_library(o->rule, ranks, rule, message) == 0;
    leave_c_locale(previous);

    const char *cause = is_valid ? find_conflict(o, rule) : message;
    if (!cause)
        return PCOLL_SUCCESS;
    snprintf(why, PCOLL_DETAIL_SIZE, "options.rule \"%s\" %s: %s",
             strlen(o->rule) < PCOLL_RULE_TEXT_SIZE ? o->rule : "...",
             has_foreign_kind(o->rule) ? "can be simulated by pcollsim, but libpcoll cannot run it"
                                       : "is invalid",
             cause);
    return PCOLL_ERR_RULE;
}

/* ---- spelling -------------------------------------------------------------------------------- */

#define SHORT_DIGITS 12
#define EXACT_DIGITS 17

__attribute__((format(printf, 2, 3))) static void append(char *text, const char *format, ...)
{
    const size_t length = strlen(text);
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text + length, PCOLL_RULE_TEXT_SIZE - length, format, arguments);
    va_end(arguments);
}

static bool is_same_amount(const struct pcs_amount *a, const struct pcs_amount *b)
{
    return a->n == b->n && !(fabs(a->share - b->share) > 0);
}

static void append_amount(char *text, const char *prefix, const struct pcs_amount *amount)
{
    if (amount->n > 0)
        append(text, " %s%d", prefix, amount->n);
    else
        append(text, " %s%.15g%%", prefix, 100 * amount->share);
}

/* Members can give majority and solo other amounts, which makes them a quorum. */
static void append_kind(char *text, const struct pcs_rule *rule)
{
    const struct pcs_rule usual = pcs_rule_of_kind(rule->kind);
    const bool is_usual = is_same_amount(&rule->drawn, &usual.drawn) &&
                          is_same_amount(&rule->arrivals, &usual.arrivals);
    const bool keeps_kind = is_usual || rule->kind == PCS_KIND_BACKUP_WORKERS;
    append(text, "%s", pcs_kind_row(keeps_kind ? rule->kind : PCS_KIND_QUORUM)->name);
    if (!is_usual)
        append_amount(text, "", &rule->arrivals);
    if (!is_usual && !is_same_amount(&rule->drawn, &(struct pcs_amount){.share = 1}))
        append_amount(text, "drawn=", &rule->drawn);
}

static void append_grace(char *text, const struct pcs_rule *rule)
{
    char time[PCS_KIND_SETTING_SIZE];
    double read_s;
    snprintf(time, sizeof time, "%.*gms", SHORT_DIGITS, 1e3 * rule->grace_s);
    if (pcs_quantity_seconds(time, &read_s) != NULL || fabs(read_s - rule->grace_s) > 0)
        snprintf(time, sizeof time, "%.*gs", EXACT_DIGITS, rule->grace_s);
    append(text, " grace=%s%s", time, rule->grace_from_first ? " grace_from=first" : "");
}

static void append_settings(char *text, const struct pcs_rule *rule)
{
    static const char *const late_names[] = {[PCOLL_LATE_ACCUMULATE] = "accumulate",
                                             [PCOLL_LATE_REPLACE] = "replace",
                                             [PCOLL_LATE_DROP] = "drop"};
    const struct pcs_rule usual = pcs_rule_of_kind(rule->kind);
    if (rule->grace_s > 0)
        append_grace(text, rule);
    if (rule->late != usual.late)
        append(text, " late=%s", late_names[rule->late]);
    if (rule->newest_step != usual.newest_step)
        append(text, " next_step=%s", rule->newest_step ? "newest" : "own");
    if (rule->sync_period > 0)
        append(text, " sync_period=%" PRIu32, rule->sync_period);
    else if (pcs_rule_gets_sync_period(rule))
        append(text, " sync_period=none");
    if (rule->max_staleness != PCOLL_UNBOUNDED)
        append(text, " max_staleness=%" PRIu32, rule->max_staleness);
}

int pcoll_rule_spell(const struct pcs_rule *rule, char text[PCOLL_RULE_TEXT_SIZE])
{
    *text = '\0';
    if (rule->kind == PCS_KIND_SYNC) { /* No rank is ever late, so no setting has an effect. */
        append(text, "sync");
        return PCOLL_SUCCESS;
    }
    const locale_t previous = enter_c_locale();
    if (!previous)
        return PCOLL_ERR_MEMORY;
    append_kind(text, rule);
    append_settings(text, rule);
    leave_c_locale(previous);
    return PCOLL_SUCCESS;
}
