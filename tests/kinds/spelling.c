/*
 * Rule spellings and the core settings that they produce.
 */
#include "sim/kinds/rules/spelling.h"

#include <criterion/criterion.h>
#include <stdcountof.h>
#include <string.h>

#define RANKS 8

static struct pcoll_core_settings settings_of(const char *text)
{
    char message[PCS_RULE_MESSAGE_SIZE] = "";
    struct pcs_rule rule;
    struct pcoll_core_settings core;

    cr_assert_eq(pcs_rule_parse(text, RANKS, &rule, message), 0, "%s: %s", text, message);
    cr_assert_eq(pcs_rule_to_core(&rule, RANKS, &core), PCS_RULE_VALID);
    return core;
}

Test(spelling, sets_the_quorum_and_the_bounds)
{
    static const struct {
        const char *text;
        int drawn, arrivals;
        uint32_t sync_period, max_lag;
    } cases[] = {
        {"sync", 8, 8, 1, 0},
        {"solo", 8, 1, 32, 31},
        {"majority sync_period=4", 1, 1, 4, 3},
        {" quorum\t75%  max_staleness=2\n", 8, 6, 0, 2},
        {"kind=quorum drawn=50% arrivals=3 result=in-order", 4, 3, 32, 31},
        {"quorum 96%", 8, 8, 32, 0},
        {"solo max_staleness=0", 8, 1, 0, 0},
        {"solo max_staleness=9 sync_period=4", 8, 1, 4, 3},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        const struct pcoll_core_settings core = settings_of(cases[i].text);
        cr_expect_eq(core.drawn_n, cases[i].drawn, "%s", cases[i].text);
        cr_expect_eq(core.arrivals_n, cases[i].arrivals, "%s", cases[i].text);
        cr_expect_eq(core.sync_period, cases[i].sync_period, "%s", cases[i].text);
        cr_expect_eq(pcs_rule_max_lag(&core, RANKS), cases[i].max_lag, "%s", cases[i].text);
    }
}

Test(spelling, sets_grace_and_the_treatment_of_late_gradients)
{
    cr_expect_eq(settings_of("solo").grace, PCOLL_GRACE_NONE);
    cr_expect_eq(settings_of("solo grace=2ms").grace, PCOLL_GRACE_FROM_ENOUGH);
    cr_expect_eq(settings_of("quorum 2 grace=1s grace_from=first").grace, PCOLL_GRACE_FROM_FIRST);
    cr_expect_eq(settings_of("solo").late, PCOLL_LATE_ACCUMULATE);
    cr_expect_eq(settings_of("solo late=drop").late, PCOLL_LATE_DROP);
    cr_expect_eq(settings_of("solo late=replace").late, PCOLL_LATE_REPLACE);
}

Test(spelling, names_the_cause_of_an_error)
{
    static const char *const cases[][2] = {
        {"", "empty"},
        {"local-sgd", "expected sync, solo, majority or quorum"},
        {"drawn=2 solo", "the kind first"},
        {"quorum", "1 to 8 arrivals"},
        {"quorum 9", "1 to 8 arrivals"},
        {"quorum 0.75", "such as 75%"},
        {"quorum 5 %", "no spaces"},
        {"quorum 2 drawn=9", "has 8 ranks"},
        {"solo 2", "only with quorum"},
        {"solo grace=5", "with a unit"},
        {"majority grace=5ms", "grace has no effect"},
        {"solo staleness=2", "one of the keys"},
        {"solo max_staleness=", "whole number"},
        {"solo max_staleness=4294967296", "whole number"},
        {"solo max_staleness=1 late=drop", "no effect with late=drop"},
        {"solo next_step=newest", "expected own"},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        char message[PCS_RULE_MESSAGE_SIZE] = "";
        struct pcs_rule rule;
        cr_expect_eq(pcs_rule_parse(cases[i][0], RANKS, &rule, message), -1, "%s", cases[i][0]);
        cr_expect_not_null(strstr(message, cases[i][1]), "%s: %s", cases[i][0], message);
    }
}
