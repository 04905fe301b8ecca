/*
 * Which sentence answers the question, on figures made for each kind of answer.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/tools/compare/answer/answer.h"

#define RANKS 16

static char *ranks[RANKS] = {"0", "1", "2",  "3",  "4",  "5",  "6",  "7",
                             "8", "9", "10", "11", "12", "13", "14", "15"};

/* ---- figures ---------------------------------------------------------------------------------
 */

/* Both take longer with the second seed: their ratio does not change, so the gain is certain. */
Test(answer, finds_gains_seed_by_seed)
{
    const struct pcs_answer_sample waiting[] = {{.step_s = 3, .on_time = 1},
                                                {.step_s = 6, .on_time = 1}};
    const struct pcs_answer_sample rule[] = {{.step_s = 2,
                                              .computing_s = 1,
                                              .on_time = 0.5,
                                              .late = 0.5,
                                              .late_steps = 0.5,
                                              .age_max_steps = 1},
                                             {.step_s = 4,
                                              .computing_s = 2,
                                              .on_time = 0.7,
                                              .late = 0.1,
                                              .never = 0.2,
                                              .late_steps = 0.2,
                                              .age_max_steps = 3}};
    struct pcs_answer_rule row = {.name = NULL};

    pcs_answer_estimate(&(struct pcs_answer_runs){rule, waiting, 2, 0}, &row);
    cr_expect(epsilon_eq(dbl, row.more_samples.mean, (3 + 6 * 0.8) / 6 - 1, 1e-12));
    cr_expect(epsilon_eq(dbl, row.more_steps.mean, 0.5, 1e-12));
    cr_expect(epsilon_eq(dbl, row.more_steps.low, 0.5, 1e-12));
    cr_expect(epsilon_eq(dbl, row.more_steps.high, 0.5, 1e-12));
    cr_expect(epsilon_eq(dbl, row.step_s.mean, 3, 1e-12));
    cr_expect(row.step_s.high > 15); /* Student's t of two values: 12.7 standard errors */
    cr_expect(epsilon_eq(dbl, row.computing_s + row.waiting_s + row.communication_s, 3, 1e-12));
    cr_expect(epsilon_eq(dbl, row.on_time.mean, 0.6, 1e-12));
    cr_expect(epsilon_eq(dbl, row.never, 0.1, 1e-12));
    cr_expect(epsilon_eq(dbl, row.late_by_steps, 0.7 / 0.6, 1e-12));
    cr_expect(epsilon_eq(dbl, row.age_steps.mean, (0.5 + 0.2 / 0.8) / 2, 1e-12));
    cr_expect(eq(u32, row.age_max_steps, 3));
    pcs_answer_estimate(&(struct pcs_answer_runs){rule, waiting, 1, 0}, &row);
    cr_expect(isnan(row.more_steps.low)); /* one run */
}

/* ---- the choice ------------------------------------------------------------------------------
 */

struct made_rule {
    int arrivals;
    double more, on_time;
    bool skips;
};

/* Waiting for all, then the rules; with a slow rank the last is waiting for all, evened out. */
static struct pcs_answer answer_of(const struct made_rule *rules, int n, int slow_n)
{
    static const double times[RANKS] = {1};
    struct pcs_culprit culprit = {
        .ranks = 1, .is_slow = (bool[]){true}, .slow_steps = 1, .factor = 2};
    const struct pcs_slow_ranks slow = {.ranks = RANKS,
                                        .steps = 1,
                                        .n = (size_t)slow_n,
                                        .culprits = &culprit,
                                        .culprits_n = (size_t)slow_n};
    struct pcs_answer answer = {.rules_n = n + 1,
                                .ranks = RANKS,
                                .names = ranks,
                                .times = times,
                                .times_ranks = RANKS,
                                .times_steps = 1};

    for (int i = 0; i <= n; i++) {
        const struct made_rule rule = i > 0 ? rules[i - 1] : (struct made_rule){RANKS, 0, 1, false};
        answer.rules[i] = (struct pcs_answer_rule){
            .name = "made",
            .arrivals = rule.arrivals,
            .skips = rule.skips,
            .every = 1,
            .more_steps = {rule.more, rule.more - 0.01, rule.more + 0.01},
            .role = slow_n > 0 && i == n ? PCS_ROLE_EVENED : PCS_ROLE_RULE,
            .more_samples = {rule.more, rule.more - 0.01, rule.more + 0.01},
            .step_s = {10 / (1 + rule.more), 9, 11},
            .computing_s = 5,
            .waiting_s = 4,
            .on_time = {rule.on_time, rule.on_time, rule.on_time},
            .never = rule.skips ? 0.01 : 0,
            .late_by_steps = rule.on_time < 1 ? 1 : NAN,
        };
    }
    pcs_answer_choose(&answer, &slow, 0.4);
    return answer;
}

static void expect(struct pcs_answer answer, int chosen, const char *headline)
{
    cr_expect(eq(int, answer.chosen, chosen));
    cr_expect(eq(str, answer.headline.bytes, (char *)headline));
    cr_expect(ne(ptr, strstr(answer.headline.bytes, answer.emphasis), NULL));
    pcs_answer_fini(&answer);
}

/* The freshest of those with two thirds of the greatest gain, 0.4: 0.26 is less, 0.27 is more. */
Test(answer, is_a_gain_with_its_price)
{
    const struct made_rule rules[] = {
        {11, 0.26, 0.7, false}, {8, 0.27, 0.5, false}, {1, 0.40, 0.1, false}};
    struct pcs_answer answer = answer_of(rules, 3, 0);

    cr_expect(eq(str, answer.price.bytes, "The price: half of the gradients count one step late."));
    cr_expect(eq(str, answer.interval, "26 to 28 %"));
    expect(answer, 2, "Waiting for half the ranks may give 27 % more samples per hour");
}

Test(answer, is_the_best_cautious_rule_unless_a_bolder_one_doubles_it)
{
    struct made_rule rules[] = {
        {15, 0.06, 0.94, false}, {12, 0.1, 0.75, false}, {8, 1.19, 0.5, false}};

    expect(answer_of(rules, 3, 0), 2,
           "Waiting for 12 of 16 ranks gives 10 % more samples per hour");
    rules[2].more = 1.21;
    expect(answer_of(rules, 3, 0), 3,
           "Waiting for half the ranks may give 2.2 times the samples per hour");
    rules[2].more = 0.3;
    struct pcs_answer answer = answer_of(rules, 3, 0);
    answer.rules[2].late_by_steps = 2.1;
    cr_expect(eq(int, pcs_answer_advise(&answer), 1));
    answer.rules[1].never = 0.001;
    cr_expect(eq(int, pcs_answer_advise(&answer), 3));
    pcs_answer_fini(&answer);
}

Test(answer, is_to_keep_waiting_below_5_percent)
{
    const struct made_rule little[] = {{8, 0.03, 0.5, false}, {1, 0.04, 0.1, false}};
    const struct made_rule nearly[] = {{8, 0.03, 0.5, false}, {1, 0.049, 0.1, false}};
    const struct made_rule enough[] = {{8, 0.03, 0.5, false}, {1, 0.051, 0.1, false}};

    /* The intervals reach one point higher. */
    expect(answer_of(little, 2, 0), -1, "Keep waiting for all: not waiting gains 5 % at most");
    expect(answer_of(nearly, 2, 0), -1, "Keep waiting for all: not waiting gains 6 % at most");
    expect(answer_of(enough, 2, 0), 2,
           "Waiting for the first rank may give 5 % more samples per hour");
}

Test(answer, is_to_fix_a_rank_if_that_gains_enough)
{
    struct made_rule rules[] = {{8, 0.2, 0.5, false}, {15, 1.1, 0.9, true}, {RANKS, 1.2, 1, false}};

    expect(answer_of(rules, 3, 1), 3, "Fix rank 0: 2.2 times the samples per hour");
    rules[1].more = 1.3; /* but rank 0's data do not count then */
    expect(answer_of(rules, 3, 1), 3, "Fix rank 0: 2.2 times the samples per hour");
    rules[1].more = 0.1; /* skipping does not help: two ranks are slow, say */
    expect(answer_of(rules, 3, 1), 3, "Fix rank 0: 2.2 times the samples per hour");
    rules[2].more = 0.1;
    expect(answer_of(rules, 3, 1), 3, "Fix rank 0: 10 % more samples per hour");
    rules[2].more = 0.09; /* it is slow, but others are slower now and then */
    expect(answer_of(rules, 3, 1), 1,
           "Waiting for half the ranks may give 20 % more samples per hour");
    rules[0].more = 0.13;
    expect(answer_of(rules, 3, 1), 3, "Fix rank 0: 9 % more samples per hour");
}

/* ---- output ----------------------------------------------------------------------------------
 */

static int columns_of(const char *line, size_t length)
{
    int columns = 0;

    for (size_t i = 0; i < length; i++)
        columns += ((unsigned char)line[i] & 0xc0) != 0x80; /* of UTF-8 */
    return columns;
}

/* At most 15 lines of 80 columns, one of which the caller adds; one row is marked. */
static void expect_fits(const struct pcs_answer *answer, bool is_utf8)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    int lines = 0, marked = 0;

    pcs_answer_print(answer, is_utf8, out);
    fclose(out);
    for (const char *line = text; *line; line = strchr(line, '\n') + 1) {
        cr_expect(le(int, columns_of(line, strcspn(line, "\n")), 80));
        marked += *line == '>';
        lines++;
    }
    cr_expect(le(int, lines, 14));
    cr_expect(eq(int, marked, answer->chosen >= 0));
    for (size_t i = 0; !is_utf8 && i < size; i++)
        cr_expect(ge(int, text[i], 0));
    free(text);
}

Test(answer, fits_a_terminal)
{
    const struct made_rule rules[] = {
        {15, 0.1, 0.9, false},  {13, 0.26, 0.8, false}, {8, 0.27, 0.5, false},
        {3, 0.40, 0.1, false},  {1, 0.40, 0.1, false},  {15, 0.1, 0.9, true},
        {14, 0.11, 0.9, false}, {12, 0.2, 0.9, false},  {RANKS, 1.2, 1, false}};

    for (int slow_n = 0; slow_n <= 1; slow_n++) {
        struct pcs_answer answer = answer_of(rules, 9, slow_n);
        expect_fits(&answer, true);
        expect_fits(&answer, false);
        pcs_answer_fini(&answer);
    }
}

/* Of 18,000 times each 7th is drawn: each 6th would be of two ranks alone. */
Test(answer, dots_are_of_all_ranks)
{
    static const double times[4 * 4500];
    const struct pcs_answer answer = {
        .names = ranks, .times = times, .times_ranks = 4, .times_steps = 4500};
    const char before[] = "class=\"dots\" d=\"";
    int dots[4] = {0};
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    pcs_draw_times(out, &answer);
    fclose(out);
    char *dot = strstr(text, before) + strlen(before);
    while (*dot == 'M') {
        const double x = strtod(dot + 1, &dot);
        dots[(int)((x - 54) / 209)]++; /* where the first begins, and how wide each is */
        strtod(dot, &dot);
        dot += strlen("h0");
    }
    for (int rank = 0; rank < 4; rank++)
        cr_expect(gt(int, dots[rank], 600), "rank %d", rank);
    free(text);
}
