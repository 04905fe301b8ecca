/*
 * Who averages with whom, and the keys that say so.
 */
#include <stdcountof.h>
#include <string.h>

#include <criterion/criterion.h>

#include "sim/scenario/scenario.h"

Test(grouping, rotating_groups_of_the_paper)
{
    const struct pcoll_grouping wagma = {
        .kind = PCOLL_GROUPING_ROTATING, .size = 4, .global_period = 4};
    const char *const groups_of_rank_5[] = {"4567", "0145", "1357", "01234567", "0145"};
    for (uint32_t round = 0; round < 5; round++) {
        const struct pcoll_members group = pcoll_group_of(&wagma, 8, round, 5);
        char text[9] = "";
        for (int i = 0; i < group.size; i++)
            text[i] = (char)('0' + pcoll_member(&group, i));
        cr_expect_str_eq(text, groups_of_rank_5[round]);
    }
}

static bool differs_in_rotating_bits(int ranks_bits, int size_bits, int round, int rank)
{
    const struct pcoll_grouping wagma = {.kind = PCOLL_GROUPING_ROTATING, .size = 1 << size_bits};
    const struct pcoll_members group = pcoll_group_of(&wagma, 1 << ranks_bits, round, rank);
    int mask = 0, n = 0;
    for (int i = 0; i < size_bits; i++)
        mask |= 1 << ((round * size_bits + i) % ranks_bits);
    for (int other = 0; other < 1 << ranks_bits; other++) {
        if (((other ^ rank) & ~mask) == 0 && pcoll_member(&group, n++) != other)
            return false;
    }
    return n == group.size;
}

Test(grouping, rotating_groups_follow_their_definition)
{
    for (int bits = 1; bits <= 10; bits++) {
        for (int size_bits = 1; size_bits <= bits; size_bits++) {
            for (int round = 0; round < 24; round++)
                cr_assert(
                    differs_in_rotating_bits(bits, size_bits, round, round * 397 % (1 << bits)));
        }
    }
}

static int parse(int ranks, const char *kind, struct pcs_scenario *scenario,
                 struct pcs_error *error)
{
    char text[256];
    snprintf(text, sizeof text, "{ranks: %d, collective: {bytes: 64, kind: %s}}", ranks, kind);
    return pcs_scenario_parse("s", text, NULL, 0, scenario, error);
}

#define LEVELS "hierarchical-sgd, levels: "

Test(grouping, the_longest_period_that_ends_decides)
{
    const int sizes[] = {2, 6, 12, 6, 2, 12};
    struct pcs_scenario scenario;
    struct pcs_error error;
    cr_assert_eq(parse(12, LEVELS "2x2/4x6/6xall", &scenario, &error), 0, "%s", error.text);
    for (uint32_t i = 0; i < 6; i++)
        cr_expect_eq(pcs_group_size(&scenario, 2 * i + 1), sizes[i]);
    cr_expect_eq(pcs_global_period(&scenario.collective), 6);
    pcs_scenario_fini(&scenario);
}

Test(grouping, misfits_name_the_nearest_values)
{
    const struct {
        int ranks;
        const char *kind, *message;
    } cases[] = {
        {48, "wagma", "expected 32 or 64"},
        {64, "wagma, group: 6", "expected 4 or 8"},
        {8, "wagma, group: 16", "expected at most 8"},
        {8, "wagma, group: 1", "expected at least 2"},
        {8, "wagma, buckets: 2", "does not apply"},
        {8, "solo, group: 2", "only with collective.kind: wagma"},
        {8, "hierarchical-sgd", "collective.levels is missing"},
        {48, LEVELS "2x8/4x32/8x64", "expected 2x8/4x24/8x48 for 48 ranks, or 64 ranks"},
        {16, LEVELS "2x8/4x32/8x64", "expected 2x8/8x16 for"},
        {7, LEVELS "2x2/8xall", "expected 8x7 for"},
        {64, LEVELS "8x64/2x8", "expected 2x8/8x64 for"},
        {64, LEVELS "4x8/9x64", "expected 4x8/8x64 for"},
        {64, LEVELS "1x1/2x64", "expected 1x2/2x64 for"},
        {64, LEVELS "5x64", "expected 60 or 65"},
        {64, LEVELS "0x64", "PERIODxSIZE with positive"},
        {64, LEVELS "2x8/", "PERIODxSIZE with positive"},
        {64, LEVELS "99999999999999999999x64", "PERIODxSIZE with positive"},
        {64, LEVELS "2x8 4x64", "not separated by slashes"},
        {64, LEVELS "1x1/2x2/3x3/4x4/5x5/6x6/7x7/8x8/9x9", "too many levels"},
        {8, "backup-workers, result: in-order", "expected cumulative, or next_step: own"},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        struct pcs_scenario scenario;
        struct pcs_error error;
        cr_assert_eq(parse(cases[i].ranks, cases[i].kind, &scenario, &error), -1, "%s",
                     cases[i].kind);
        cr_expect_not_null(strstr(error.text, cases[i].message), "%s", error.text);
    }
}
