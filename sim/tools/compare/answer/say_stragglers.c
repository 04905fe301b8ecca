/*
 * The sentences of an answer on the slow ranks and their repair.
 */
#include <ctype.h>

#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"
#include "sim/tools/compare/answer/answer.h"
#include "sim/tools/compare/culprits/slow_text.h"

static struct pcs_rank_names names_of(const struct pcs_answer *answer)
{
    return (struct pcs_rank_names){pcs_answer_unit(answer), answer->names};
}

/* ---- the advice ------------------------------------------------------------------------------ */

static bool does_skipping_help(const struct pcs_answer *answer, double gain)
{
    for (int i = 1; i < answer->rules_n; i++)
        if (answer->rules[i].skips &&
            answer->rules[i].more_steps.mean >= PCS_ANSWER_GAIN_PART * gain)
            return true;
    return false;
}

static void say_stage(struct pcs_answer *answer, const struct pcs_slow_ranks *slow)
{
    pcs_string_add(&answer->headline, "Even out ");
    pcs_slow_text_add_names(&answer->headline, slow, names_of(answer));
    pcs_string_add(&answer->headline, ": at most %s", answer->emphasis);
    pcs_string_add(&answer->price, "They always take ");
    pcs_slow_text_add_factor(&answer->price, slow);
    pcs_string_add(&answer->price, " times as long: another pipeline stage, or slower machines.");
}

void pcs_answer_say_repair(struct pcs_answer *answer, const struct pcs_slow_ranks *slow,
                           double counted)
{
    const double gain = answer->rules[answer->chosen].more_samples.mean;

    pcs_answer_put_row_gain(&answer->rules[answer->chosen], answer->emphasis);
    if (answer->no_rule)
        pcs_answer_put(answer->turns, "%s", answer->no_rule);
    else if (pcs_answer_lossless_gain(answer) >= gain + PCS_ANSWER_GAIN_MIN)
        pcs_answer_put(answer->turns, "A rule gains more, but makes gradients late. Measure again "
                                      "after the repair.");
    if (answer->suspects_stages) {
        say_stage(answer, slow);
        return;
    }
    pcs_string_add(&answer->headline, "Fix ");
    pcs_slow_text_add_names(&answer->headline, slow, names_of(answer));
    pcs_string_add(&answer->headline, "%s: %s",
                   answer->has_replicas ? "" : pcs_slow_text_node(slow), answer->emphasis);
    pcs_slow_text_describe(&answer->price, slow, names_of(answer));
    if (pcs_slow_ranks_count_steady(slow) == slow->n && does_skipping_help(answer, gain))
        pcs_string_add(&answer->price,
                       slow->n == 1 ? " If it skips steps, %.0f %% of its data count."
                                    : " If they skip steps, %.0f %% of their data count.",
                       100 * counted);
}

/* Name a repair that is not the advice, if it matters. */
static void say_other_repair(struct pcs_answer *answer, const struct pcs_slow_ranks *slow)
{
    const bool gains = answer->repair_gain >= PCS_ANSWER_GAIN_MIN;
    struct pcs_string *out = &answer->repair;
    char gain[PCS_ANSWER_TEXT_SIZE];

    if (!gains && (!slow->set_pace || answer->suspects_stages || answer->no_rule))
        return;
    const int evened = pcs_answer_find_row(answer, PCS_ROLE_EVENED);
    if (evened >= 0)
        pcs_answer_put_row_gain(&answer->rules[evened], gain);
    else
        pcs_answer_put_more(answer->repair_gain, "samples per hour", gain);
    pcs_string_add(out, answer->suspects_stages ? "If " : "Fixing ");
    pcs_slow_text_add_names(out, slow, names_of(answer));
    if (answer->suspects_stages) {
        pcs_string_add(out, " are slower machines, their repair gives %s.", gain);
        return;
    }
    if (gains)
        pcs_string_add(out, " gives %s without late gradients. ", gain);
    else
        pcs_string_add(out, " would let the rules gain more. ");
    pcs_slow_text_describe(out, slow, names_of(answer));
}

/* ---- the slowest ranks ----------------------------------------------------------------------- */

/* @return the rank that is slower than all others in @p step, or -1
 * @param waiting_s  is set to the step's slowest time minus its mean time */
static int find_slowest(const struct pcs_answer *answer, uint32_t step, double *waiting_s)
{
    double slowest_s = -1, sum_s = 0;
    int slowest = -1;

    for (int rank = 0; rank < answer->times_ranks; rank++) {
        const double time_s = answer->times[(size_t)rank * answer->times_steps + step];
        sum_s += time_s;
        if (time_s >= slowest_s)
            slowest = time_s > slowest_s ? rank : -1;
        slowest_s = time_s > slowest_s ? time_s : slowest_s;
    }
    *waiting_s = slowest_s - sum_s / answer->times_ranks;
    return slowest;
}

/* @return the rank for which the others wait longest, or -1 if none is ever the slowest alone
 * @param share  is set to its share of all waiting */
static int find_most_awaited(const struct pcs_answer *answer, double *share)
{
    [[gnu::cleanup(pcs_free)]] double *awaited_s = PCS_NEW(double, answer->times_ranks);
    double all_s = 0, waiting_s;

    for (uint32_t t = 0; t < answer->times_steps; t++) {
        const int slowest = find_slowest(answer, t, &waiting_s);
        all_s += waiting_s;
        if (slowest >= 0)
            awaited_s[slowest] += waiting_s;
    }
    const size_t leader = gsl_stats_max_index(awaited_s, 1, (size_t)answer->times_ranks);
    *share = awaited_s[leader] / all_s;
    return *share > 0 ? (int)leader : -1;
}

static void say_no_straggler(struct pcs_answer *answer)
{
    const char *unit = pcs_answer_unit(answer);
    double share;
    const int leader = find_most_awaited(answer, &share);

    if (leader < 0) {
        pcs_string_add(&answer->slowest, "No single %s is the slowest", unit);
        pcs_string_add(&answer->slowest_why, "No rank is slower than all others in any step.");
        return;
    }
    if (share > 0.5) {
        pcs_string_add(&answer->slowest, "No repair can be advised");
        pcs_string_add(&answer->slowest_why,
                       "The steps in which %s %s is the slowest hold %.0f %% of the waiting. But "
                       "either chance can explain that, or a repair would gain less than %.0f %%.",
                       unit, answer->names[leader], 100 * share, 100 * PCS_REPAIR_GAIN_MIN);
        return;
    }
    pcs_string_add(&answer->slowest, "The slowest %s changes from step to step", unit);
    pcs_string_add(&answer->slowest_why,
                   "In these %u steps, no %s is clearly slower than most others, or its repair "
                   "would gain less than %.0f %%. Slow %ss are not found if they are the majority.",
                   answer->times_steps, unit, 100 * PCS_REPAIR_GAIN_MIN, unit);
}

void pcs_answer_say_slowest(struct pcs_answer *answer, const struct pcs_slow_ranks *slow)
{
    if (slow->n == 0) {
        say_no_straggler(answer);
        return;
    }
    const bool is_steady = pcs_slow_ranks_count_steady(slow) == slow->n;
    pcs_slow_text_add_names(&answer->slowest, slow, names_of(answer));
    const char *names = pcs_string_text(&answer->slowest);
    pcs_string_set(&answer->slowest, "%c%s %s slow %s", toupper((unsigned char)*names), names + 1,
                   slow->n == 1 ? "is" : "are", is_steady ? "throughout" : "part of the time");
    pcs_slow_text_describe(&answer->slowest_why, slow, names_of(answer));
    if (answer->suspects_stages)
        pcs_string_add(&answer->slowest_why,
                       " That is another stage of a pipeline, or slower machines.");
    if (answer->chosen < 0 || answer->rules[answer->chosen].role != PCS_ROLE_EVENED)
        say_other_repair(answer, slow);
}
