/*
 * Which sentences answer the question. The page states by which rules they are chosen.
 */
#include <math.h>
#include <string.h>

#include "analysis/figure_text.h"
#include "sim/tools/compare/answer/answer.h"
#include "sim/tools/compare/culprits/slow_text.h"

/* Ranks that wait for less of a step leave a rule little to gain. */
#define EVEN 0.05

/* ---- what a rule is called ---------------------------------------------------------------- */

static void name_rule(struct pcs_answer *answer, int i)
{
    struct pcs_answer_rule *rule = &answer->rules[i];
    char *text = rule->wait_for;

    if (*text)
        return;
    if (rule->plain > 0) {
        pcs_answer_put(text, "%s", answer->rules[rule->plain].wait_for);
        return;
    }
    if (rule->is_named)
        pcs_answer_put(text, "%s", rule->name);
    else if (rule->every > 1)
        pcs_answer_put(text, "all, every %u%s step", rule->every, pcs_ordinal_ending(rule->every));
    else if (rule->arrivals == answer->ranks)
        pcs_answer_put(text, "all %d", answer->ranks);
    else if (rule->skips)
        pcs_answer_put(text, "%d, others skip", rule->arrivals);
    else if (rule->arrivals == 1)
        pcs_answer_put(text, "the first only");
    else if (2 * rule->arrivals == answer->ranks)
        pcs_answer_put(text, "half");
    else
        pcs_answer_put(text, "%d (%s)", rule->arrivals, rule->name);
    for (int k = 0; k < i; k++)
        if (strcmp(answer->rules[k].wait_for, text) == 0)
            pcs_answer_put(text, "%s", rule->name);
}

/** What one does by a rule, as the subject of a sentence. */
static void add_deed(const struct pcs_answer *answer, struct pcs_string *text)
{
    const struct pcs_answer_rule *rule = &answer->rules[answer->chosen];
    const char *unit = pcs_answer_unit(answer);

    if (rule->is_named)
        pcs_string_add(text, "The rule %s", rule->name);
    else if (rule->every > 1)
        pcs_string_add(text, "Averaging every %u%s step", rule->every,
                       pcs_ordinal_ending(rule->every));
    else if (rule->skips)
        pcs_string_add(text, "Letting late %ss skip", unit);
    else if (rule->arrivals == 1)
        pcs_string_add(text, "Waiting for the first %s", unit);
    else if (2 * rule->arrivals == answer->ranks)
        pcs_string_add(text, "Waiting for half the %ss", unit);
    else
        pcs_string_add(text, "Waiting for %d of %d %ss", rule->arrivals, answer->ranks, unit);
}

/* ---- numbers in sentences ----------------------------------------------------------------- */

static void put_interval(const struct pcs_estimate *more, char text[PCS_ANSWER_TEXT_SIZE])
{
    const int is_times = more->mean >= 1; /* with one digit behind the point */
    const double factor = is_times ? 1 : 100;
    char low[32], high[32];

    snprintf(low, sizeof low, "%.*f", is_times, is_times + factor * more->low);
    snprintf(high, sizeof high, "%.*f", is_times, is_times + factor * more->high);
    if (strcmp(low, high) == 0) /* nearer than what is printed */
        pcs_answer_put(text, "%s %s", low, is_times ? "times" : "%");
    else
        pcs_answer_put(text, "%s to %s %s", low, high, is_times ? "times" : "%");
}

static void put_share(double share, char text[PCS_ANSWER_TEXT_SIZE])
{
    if (fabs(share - 0.5) < 0.05)
        pcs_answer_put(text, "half");
    else if (share < 0.01)
        pcs_answer_put(text, "less than 1 %%");
    else
        pcs_answer_put(text, "%.0f %%", 100 * share);
}

/* ---- the sentences ------------------------------------------------------------------------ */

static void say_price(const struct pcs_answer_rule *rule, struct pcs_string *text)
{
    const double late = 1 - rule->on_time.mean - rule->never;
    char late_share[PCS_ANSWER_TEXT_SIZE], never_share[PCS_ANSWER_TEXT_SIZE];

    put_share(late, late_share);
    put_share(rule->never, never_share);
    if (rule->every > 1 && rule->averages_weights)
        pcs_string_add(text,
                       "The price: ranks learn alone for %u steps. Accumulating gradients is no "
                       "slower.",
                       rule->every);
    else if (rule->every > 1)
        pcs_string_add(text, "The price: a batch that is %u times as large.", rule->every);
    else if (rule->averages_weights && rule->has_only_groups)
        pcs_string_add(
            text, "The price: the ranks' weights always differ, since only groups average them.");
    else if (rule->averages_weights)
        pcs_string_add(text, "The price: the ranks' weights differ until all ranks average them.");
    else if (rule->never > 0 && !isnan(rule->late_by_steps))
        pcs_string_add(text, "The price: %s of the gradients count late, %s never.", late_share,
                       never_share);
    else if (rule->never > 0)
        pcs_string_add(text, "The price: %s of the gradients never count.", never_share);
    else if (isnan(rule->late_by_steps))
        pcs_string_add(text, "All gradients count on time.");
    else if (fabs(rule->late_by_steps - 1) < 0.25)
        pcs_string_add(text, "The price: %s of the gradients count one step late.", late_share);
    else
        pcs_string_add(text, "The price: %s of the gradients count late, by %.1f steps.",
                       late_share, rule->late_by_steps);
}

static void say_gain(struct pcs_answer *answer)
{
    const struct pcs_answer_rule *rule = &answer->rules[answer->chosen];
    const bool is_cautious = pcs_answer_is_cautious(rule);
    const double more = pcs_answer_has_range(rule) ? rule->more_steps.low : rule->more_steps.mean;
    char steps[PCS_ANSWER_TEXT_SIZE], memory[PCS_FIGURE_TEXT_SIZE];

    add_deed(answer, &answer->headline);
    pcs_answer_put_row_gain(rule, answer->emphasis);
    pcs_string_add(&answer->headline, " %s %s", is_cautious ? "gives" : "may give",
                   answer->emphasis);
    say_price(rule, &answer->price);
    if (rule->memory_bytes > 0) {
        pcs_figure_rough_bytes(rule->memory_bytes, memory);
        pcs_string_add(&answer->price, " Memory: up to %s%s.", memory, answer->memory_proviso);
    }
    pcs_answer_put_more(more, "steps", steps);
    pcs_answer_put(answer->turns,
                   is_cautious ? "It pays if training then needs less than %s to learn the same."
                               : "The gain depends on how the model learns: it is gone at %s.",
                   steps);
}

/** @return the upper end of a row's interval, or its gain if it has none */
static double most_gain(const struct pcs_answer_rule *rule)
{
    return fmax(rule->more_samples.mean, rule->more_samples.high);
}

/** @return the listed rule whose interval reaches highest, if it may be worth advising but depends
 *          on what is open or may lose; or NULL */
static const struct pcs_answer_rule *find_open_gain(const struct pcs_answer *answer)
{
    const struct pcs_answer_rule *top = answer->rules;

    for (const struct pcs_answer_rule *rule = top; rule < answer->rules + answer->rules_n; rule++)
        if (rule->role == PCS_ROLE_RULE && rule->plain == 0 && most_gain(rule) > most_gain(top))
            top = rule;
    const bool is_open = pcs_answer_has_range(top) || top->more_samples.low < 0;
    return is_open && most_gain(top) >= PCS_ANSWER_GAIN_MIN ? top : NULL;
}

static void say_keep_waiting(struct pcs_answer *answer)
{
    const struct pcs_answer_rule *all = &answer->rules[0];
    const double waiting = fmax(all->waiting_s, 0) / all->step_s.mean;
    const struct pcs_answer_rule *open = find_open_gain(answer);
    const int balanced = pcs_answer_find_row(answer, PCS_ROLE_BALANCED);
    char gain[PCS_ANSWER_TEXT_SIZE];
    double most = 0;

    pcs_answer_put(answer->emphasis, "Keep waiting for all");
    if (balanced >= 0 && answer->rules[balanced].more_samples.mean >= PCS_ANSWER_GAIN_MIN) {
        pcs_answer_put_more(most_gain(&answer->rules[balanced]), "samples per hour", gain);
        pcs_answer_put(answer->turns, "Balancing the work would give up to %s.", gain);
    }
    if (answer->no_rule) {
        pcs_string_add(&answer->headline, "%s: this job can use no other rule", answer->emphasis);
        pcs_string_add(&answer->price, "%s", answer->no_rule);
        return;
    }
    for (int i = 1; i < answer->rules_n; i++)
        if (answer->rules[i].role == PCS_ROLE_RULE && !answer->rules[i].is_superseded)
            most = fmax(most, most_gain(&answer->rules[i]));
    pcs_answer_put(gain, most < 0.005 ? "nothing" : "%.0f %% at most", 100 * most);
    if (answer->gains_by_removal && !(open && open->more_samples.mean >= PCS_ANSWER_GAIN_MIN)) {
        pcs_string_add(&answer->headline,
                       "%s: a gain requires removing the loop's other collectives",
                       answer->emphasis);
        pcs_string_add(&answer->price, "With the loop as it is, not waiting gains %s.", gain);
        return;
    }
    if (open)
        pcs_string_add(&answer->headline, "%s: a gain is not certain (%ld to %.0f %%)",
                       answer->emphasis, lround(100 * open->more_samples.low),
                       100 * open->more_samples.high);
    else
        pcs_string_add(&answer->headline, "%s: not waiting gains %s", answer->emphasis, gain);
    pcs_string_add(&answer->price,
                   waiting < EVEN ? "The %ss wait for each other only %.0f %% of the time."
                   : most >= 2 * PCS_ANSWER_GAIN_MIN || open
                       ? "The %ss wait for each other %.0f %% of the time."
                       : "The %ss wait for each other %.0f %% of the time, but no rule gains much.",
                   pcs_answer_unit(answer), 100 * waiting);
}

static void say_cannot_tell(struct pcs_answer *answer)
{
    pcs_answer_put(answer->emphasis, "Cannot tell");
    pcs_string_add(&answer->headline, "%s whether not waiting would gain", answer->emphasis);
    pcs_string_add(&answer->price, "The recording shows only the communication.");
}

static void say_causes(struct pcs_answer *answer)
{
    const enum pcs_cause largest = pcs_causes_largest(answer->causes);
    const bool advises_repair =
        answer->chosen >= 0 && answer->rules[answer->chosen].role == PCS_ROLE_EVENED;
    char shares[PCS_ANSWER_TEXT_SIZE];
    int length = 0;

    for (int i = 0; i < PCS_CAUSES; i++)
        if (pcs_causes_name(answer->causes, i))
            length += snprintf(shares + length, sizeof shares - (size_t)length, "%s%.0f %% %s",
                               i > 0 ? ", " : "", 100 * answer->causes[i], pcs_cause_texts[i].name);
    if (answer->causes[largest] > 0 && !answer->lacks_compute)
        pcs_answer_put(answer->why, "Waiting: %s. Cure: %s.", shares,
                       pcs_cause_texts[advises_repair ? PCS_CAUSE_SLOW_RANKS : largest].cure);
}

/* The sampling error of a gain shrinks with it, so a lesser gain turns no interval into a loss. */
static void spread(struct pcs_estimate *gain, const struct pcs_answer_rule *rule)
{
    const double low = fmin(gain->low, gain->mean), high = fmax(gain->high, gain->mean);
    const double least = (1 + gain->mean) * (1 + rule->least_change) - 1;

    gain->low =
        least > 0 ? fmin(low, low * least / gain->mean) : (1 + low) * (1 + rule->least_change) - 1;
    gain->high = (1 + high) * (1 + rule->most_change) - 1;
}

/* A line without overlap that may lose gives way to the one with it. */
static void take_range(struct pcs_answer *answer, struct pcs_answer_rule *rule)
{
    if (pcs_answer_has_range(rule) || !isnan(rule->more_samples.low)) {
        spread(&rule->more_steps, rule);
        spread(&rule->more_samples, rule);
    }
    if (rule->fallback > 0 && rule->more_samples.low < 0)
        answer->rules[rule->fallback].is_superseded = false;
}

void pcs_answer_choose(struct pcs_answer *answer, const struct pcs_slow_ranks *slow,
                       double slow_counted)
{
    const int evened = pcs_answer_find_row(answer, PCS_ROLE_EVENED);

    if (evened >= 0 && !pcs_answer_has_range(&answer->rules[evened]) &&
        answer->rules[evened].more_samples.mean < PCS_ANSWER_GAIN_MIN)
        memmove(&answer->rules[evened], &answer->rules[evened + 1],
                (size_t)(--answer->rules_n - evened) * sizeof *answer->rules);
    for (int i = 0; i < answer->rules_n; i++) {
        name_rule(answer, i);
        take_range(answer, &answer->rules[i]);
    }
    answer->chosen = answer->lacks_compute ? -1 : pcs_answer_advise(answer);
    if (answer->lacks_compute)
        say_cannot_tell(answer);
    else if (answer->chosen < 0)
        say_keep_waiting(answer);
    else if (answer->rules[answer->chosen].role == PCS_ROLE_RULE)
        say_gain(answer);
    else
        pcs_answer_say_repair(answer, slow, slow_counted);
    pcs_answer_say_slowest(answer, slow);
    say_causes(answer);
    if (answer->chosen >= 0 && isnan(answer->rules[0].more_samples.low))
        pcs_answer_put(answer->interval, "one run");
    else if (answer->chosen >= 0 && !pcs_answer_has_range(&answer->rules[answer->chosen]))
        put_interval(&answer->rules[answer->chosen].more_samples, answer->interval);
}

void pcs_answer_fini(struct pcs_answer *answer)
{
    pcs_string_fini(&answer->subject);
    pcs_string_fini(&answer->job);
    pcs_string_fini(&answer->headline);
    pcs_string_fini(&answer->price);
    pcs_string_fini(&answer->repair);
    pcs_string_fini(&answer->slowest);
    pcs_string_fini(&answer->slowest_why);
    for (int i = 0; i < answer->checks_n; i++) {
        pcs_words_fini(&answer->checks[i].differences);
        pcs_string_fini(&answer->checks[i].doubt);
    }
}
