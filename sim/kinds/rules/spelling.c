#include "sim/kinds/rules/spelling.h"

#include <limits.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text/quantity.h"

#define BLANKS " \t\r\n"
#define VALUE_SIZE 64

bool pcs_rule_next_setting(const char *text, struct pcs_rule_setting *setting)
{
    const bool is_first = setting->value == NULL;
    const char *word = is_first ? text : setting->value + setting->value_length;

    word += strspn(word, BLANKS);
    const size_t length = strcspn(word, BLANKS);
    if (length == 0)
        return false;
    const char *equals = memchr(word, '=', length);
    const char *implied_key = is_first ? "kind" : "arrivals";
    setting->key = equals ? word : implied_key;
    setting->key_length = equals ? (int)(equals - word) : (int)strlen(implied_key);
    setting->value = equals ? equals + 1 : word;
    setting->value_length = (int)(word + length - setting->value);
    return true;
}

/* ---- values: each reader returns whether the value is valid ---------------------------------- */

bool pcs_rule_find_kind(const char *name, struct pcs_rule *rule)
{
    static const enum pcs_kind kinds[] = {PCS_KIND_SYNC, PCS_KIND_SOLO, PCS_KIND_MAJORITY,
                                          PCS_KIND_QUORUM, PCS_KIND_BACKUP_WORKERS};
    for (size_t i = 0; i < countof(kinds); i++) {
        if (strcmp(name, pcs_kind_row(kinds[i])->name) == 0) {
            *rule = pcs_rule_of_kind(kinds[i]);
            return true;
        }
    }
    return false;
}

static bool read_kind(const char *value, struct pcs_rule *rule)
{
    return pcs_rule_find_kind(value, rule) && !rule->newest_step;
}

static bool read_arrivals(const char *value, struct pcs_rule *rule)
{
    return pcs_amount_read(value, &rule->arrivals);
}

static bool read_drawn(const char *value, struct pcs_rule *rule)
{
    return pcs_amount_read(value, &rule->drawn);
}

static bool read_grace(const char *value, struct pcs_rule *rule)
{
    return pcs_quantity_seconds(value, &rule->grace_s) == NULL;
}

static bool read_grace_from(const char *value, struct pcs_rule *rule)
{
    rule->grace_from_first = strcmp(value, "first") == 0;
    return rule->grace_from_first || strcmp(value, "enough") == 0;
}

static bool read_late(const char *value, struct pcs_rule *rule)
{
    if (strcmp(value, "drop") == 0)
        rule->late = PCOLL_LATE_DROP;
    else if (strcmp(value, "replace") == 0)
        rule->late = PCOLL_LATE_REPLACE;
    else if (strcmp(value, "accumulate") == 0)
        rule->late = PCOLL_LATE_ACCUMULATE;
    else
        return false;
    return true;
}

static bool read_overlap(const char *value, struct pcs_rule *rule)
{
    rule->holds_buckets = strcmp(value, "false") == 0;
    return rule->holds_buckets || strcmp(value, "true") == 0;
}

static bool read_rounds(const char *value, uint32_t *rounds)
{
    uint64_t count = 0;
    if (pcs_quantity_count(value, &count) != NULL || count > INT_MAX)
        return false;
    *rounds = (uint32_t)count;
    return true;
}

static bool read_sync_period(const char *value, struct pcs_rule *rule)
{
    return read_rounds(value, &rule->sync_period);
}

static bool read_max_staleness(const char *value, struct pcs_rule *rule)
{
    return read_rounds(value, &rule->max_staleness);
}

/* A number of rounds is at most INT_MAX, so this value can stand for "none" during parsing. */
#define NO_SYNC_PERIOD UINT32_MAX

static bool read_sync_period_or_none(const char *value, struct pcs_rule *rule)
{
    rule->sync_period = NO_SYNC_PERIOD;
    return strcmp(value, "none") == 0 || read_sync_period(value, rule);
}

static bool read_next_step(const char *value, struct pcs_rule *rule)
{
    rule->newest_step = strcmp(value, "newest") == 0;
    return rule->newest_step || strcmp(value, "own") == 0;
}

static bool read_own_step(const char *value, struct pcs_rule *rule)
{
    return read_next_step(value, rule) && !rule->newest_step;
}

static bool read_result(const char *value, struct pcs_rule *)
{
    return strcmp(value, "in-order") == 0;
}

/* ---- keys ------------------------------------------------------------------------------------ */

static const struct key {
    const char *name;
    bool (*read)(const char *value, struct pcs_rule *rule);
    const char *expected;
    bool is_for_quorum;
} keys[] = {
    {"kind", read_kind, "sync, solo, majority or quorum", false},
    {"arrivals", read_arrivals, "a number of ranks, or a share such as 75%", true},
    {"drawn", read_drawn, "a number of ranks, or a share such as 75%", true},
    {"grace", read_grace, "a time with a unit, such as 20ms", false},
    {"grace_from", read_grace_from, "enough or first", false},
    {"late", read_late, "accumulate, replace or drop", false},
    {"sync_period", read_sync_period, "a whole number of rounds", false},
    {"max_staleness", read_max_staleness, "a whole number of rounds", false},
    {"overlap", read_overlap, "true or false", false},
    {"next_step", read_own_step, "own", false},
    {"result", read_result, "in-order", false},
};

/* These replace the keys of the same names for libpcoll. */
static const struct key library_keys[] = {
    {"kind", pcs_rule_find_kind, "sync, solo, majority, quorum or backup-workers", false},
    {"sync_period", read_sync_period_or_none, "a whole number of rounds, or none", false},
    {"next_step", read_next_step, "own or newest", false},
};

static const struct key *variant_of(const struct key *key, bool is_for_library)
{
    for (size_t i = 0; is_for_library && i < countof(library_keys); i++) {
        if (strcmp(library_keys[i].name, key->name) == 0)
            return &library_keys[i];
    }
    return key;
}

static const struct key *find_key(const struct pcs_rule_setting *setting)
{
    const size_t length = (size_t)setting->key_length;
    for (size_t i = 0; i < countof(keys); i++) {
        if (strlen(keys[i].name) == length && memcmp(keys[i].name, setting->key, length) == 0)
            return &keys[i];
    }
    return NULL;
}

/* @param seen  has a bit for each key that the rule has set so far
 * @return NULL, or what was expected instead of the setting */
static const char *apply(const struct pcs_rule_setting *setting, bool is_for_library,
                         unsigned *seen, struct pcs_rule *rule)
{
    const struct key *key = find_key(setting);
    char value[VALUE_SIZE];

    if (*seen == 0 && key != &keys[0])
        return "the kind first: sync, solo, majority or quorum";
    if (!key)
        return "one of the keys arrivals, drawn, grace, grace_from, late, sync_period, "
               "max_staleness and overlap";
    const unsigned bit = 1U << (key - keys);
    if (*seen & bit)
        return "each key once, and no spaces within a setting";
    *seen |= bit;
    key = variant_of(key, is_for_library);
    if (key->is_for_quorum && !pcs_kind_has(rule->kind, PCS_HAS_DRAWN))
        return "this setting only with quorum";
    if (snprintf(value, sizeof value, "%.*s", setting->value_length, setting->value) >= VALUE_SIZE)
        return key->expected;
    return key->read(value, rule) ? NULL : key->expected;
}

static int check(const struct pcs_rule *rule, int ranks, char message[PCS_RULE_MESSAGE_SIZE])
{
    const size_t size = PCS_RULE_MESSAGE_SIZE;
    struct pcoll_core_settings core;

    switch (pcs_rule_to_core(rule, ranks, &core)) {
    case PCS_RULE_VALID:
        return 0;
    case PCS_RULE_BAD_DRAWN:
        snprintf(message, size, "drawn is %d, but the job has %d ranks", core.drawn_n, ranks);
        break;
    case PCS_RULE_BAD_ARRIVALS:
        snprintf(message, size, "expected 1 to %d arrivals, or a share as in \"quorum 75%%\"",
                 core.drawn_n);
        break;
    case PCS_RULE_BAD_GRACE:
        snprintf(message, size,
                 "grace has no effect, because a round waits for all %d drawn ranks; expected "
                 "fewer arrivals, or no grace",
                 core.drawn_n);
        break;
    case PCS_RULE_BAD_STALENESS:
        snprintf(message, size, "max_staleness has no effect with late=drop; expected only one");
        break;
    }
    return -1;
}

bool pcs_rule_gets_sync_period(const struct pcs_rule *rule)
{
    return rule->kind != PCS_KIND_SYNC && !rule->newest_step && rule->sync_period == 0 &&
           rule->max_staleness == PCOLL_UNBOUNDED;
}

static int parse(const char *text, int ranks, bool is_for_library, struct pcs_rule *rule,
                 char message[PCS_RULE_MESSAGE_SIZE])
{
    struct pcs_rule_setting setting = {};
    unsigned seen = 0;

    while (pcs_rule_next_setting(text, &setting)) {
        const char *expected = apply(&setting, is_for_library, &seen, rule);
        if (expected) {
            const int shown = VALUE_SIZE;
            snprintf(message, PCS_RULE_MESSAGE_SIZE, "%.*s \"%.*s\": expected %s",
                     setting.key_length < shown ? setting.key_length : shown, setting.key,
                     setting.value_length < shown ? setting.value_length : shown, setting.value,
                     expected);
            return -1;
        }
    }
    if (seen == 0) {
        snprintf(message, PCS_RULE_MESSAGE_SIZE, "the rule is empty; expected %s",
                 variant_of(&keys[0], is_for_library)->expected);
        return -1;
    }
    if (pcs_rule_gets_sync_period(rule))
        rule->sync_period = PCS_RULE_SYNC_PERIOD;
    if (rule->sync_period == NO_SYNC_PERIOD)
        rule->sync_period = 0;
    return check(rule, ranks, message);
}

int pcs_rule_parse(const char *text, int ranks, struct pcs_rule *rule,
                   char message[PCS_RULE_MESSAGE_SIZE])
{
    return parse(text, ranks, false, rule, message);
}

int pcs_rule_parse_for_library(const char *text, int ranks, struct pcs_rule *rule,
                               char message[PCS_RULE_MESSAGE_SIZE])
{
    return parse(text, ranks, true, rule, message);
}
