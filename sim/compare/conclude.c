/*
 * From the simulations to the answer, and what it rests on.
 */
#include <math.h>

#include "sim/compare/comparison.h"

/* ---- figures --------------------------------------------------------------------------------- */

static void fill_rule(const struct pcs_comparison *c, int i, struct pcs_answer_rule *rule)
{
    const struct pcs_scenario *s = &c->rules[i].scenario;
    const int place = i * c->seeds;

    /* Of the drawn ranks k have arrived: so many of all, on average. */
    const double arrivals = (double)pcs_arrivals_n(s) * (s->ranks + 1) / (pcs_drawn_n(s) + 1);
    *rule = (struct pcs_answer_rule){.name = c->rules[i].name,
                                     .arrivals = (int)lround(arrivals),
                                     .skips = s->collective.next_step == PCS_NEXT_STEP_NEWEST,
                                     .every = pcs_round_steps(&s->collective),
                                     .steps = c->runs[place].steps,
                                     .steps_n = c->runs[place].steps_n};
    pcs_answer_estimate(&c->samples[place], c->samples, c->seeds, rule);
}

/* Waiting for all, with the slow ranks as fast as the others. */
static void fill_evened(const struct pcs_comparison *c, const struct pcs_slow_ranks *slow,
                        struct pcs_answer_rule *rule)
{
    const int ranks = c->rules[0].scenario.ranks;
    struct pcs_answer_sample samples[PCS_ANSWER_SEEDS_MAX];

    for (int i = 0; i < c->seeds; i++) {
        double less;
        samples[i] = c->samples[i];
        samples[i].step_s -= pcs_slow_ranks_cost(slow, c->runs[i].times, ranks, c->steps, &less);
        samples[i].computing_s -= less;
    }
    *rule = (struct pcs_answer_rule){
        .name = "sync evened out", .wait_for = "all, evened out", .arrivals = ranks, .every = 1};
    pcs_answer_estimate(samples, c->samples, c->seeds, rule);
}

/* What the slow ranks' data count where late ranks skip steps. */
static double slow_counted(const struct pcs_comparison *c, const struct pcs_slow_ranks *slow)
{
    for (int i = 1; i < c->rules_n; i++) {
        double sum = 0;
        int n = 0;
        if (c->rules[i].scenario.collective.next_step != PCS_NEXT_STEP_NEWEST)
            continue;
        for (int r = 0; r < c->rules[i].scenario.ranks; r++) {
            if (slow->factor[r % slow->ranks] > 1) {
                sum += c->runs[i * c->seeds].counted[r];
                n++;
            }
        }
        return sum / n;
    }
    return NAN;
}

/* ---- what it rests on ------------------------------------------------------------------------ */

static void explain(const struct pcs_comparison *c, struct pcs_words *words)
{
    const struct pcs_scenario *all = &c->rules[0].scenario;
    const struct pcs_delay_table *table = c->measured.table;

    if (!table)
        pcs_words_add(words, "Step times: %s%s.", c->path ? "as in " : "drawn from ", c->work);
    else
        pcs_words_add(words,
                      "Step times: %d ranks and %u steps of %s.%s Nothing is ever slower than the "
                      "slowest step measured.",
                      all->ranks < table->ranks ? all->ranks : table->ranks, table->steps, c->work,
                      all->ranks > table->ranks
                          ? " The others are copies, each with its steps from another one on."
                          : "");
    if (c->seeds < 2)
        pcs_words_add(words, "Interval: none, from a single simulation of %u steps.", c->steps);
    else
        pcs_words_add(
            words,
            "Interval: of the mean over %d simulations of %u steps, %s. It does not cover "
            "how well these times stand for your job.",
            c->seeds, c->steps,
            table ? "each of which begins at another measured step" : "each with times of its own");
    pcs_words_add(
        words, "Network: %s, with no other jobs on it. Congestion is simulated, packets are not.",
        c->platform);
    if (!all->collective.overlap)
        pcs_words_add(words, "Communication: begins when the whole gradient is there, whatever the "
                             "rule. Where it overlaps with computing, steps are shorter.");
    pcs_words_add(words, all->platform.model == PCS_PLATFORM_GPUS
                             ? "Not waiting: what it costs on GPUs beside the network's time is an "
                               "estimate. Nobody has measured it yet."
                             : "Each rank: has a free core that communicates while it computes.");
    pcs_words_add(words,
                  "Late gradients: count in a later step. Each %dnd step waits for everyone, so "
                  "that nobody falls far behind; where late ranks skip steps, none does.",
                  PCS_COMPARE_MEETING);
    pcs_words_add(words, "Not simulated: learning. Late gradients can make training need more "
                         "steps. Try it on a small model first.");
}

int pcs_compare_conclude(const struct pcs_comparison *c, struct pcs_words *assumptions,
                         struct pcs_answer *answer)
{
    const int ranks = c->rules[0].scenario.ranks;
    const struct pcs_delay_table *table = c->measured.table;
    struct pcs_slow_ranks slow;

    explain(c, assumptions);
    *answer =
        (struct pcs_answer){.assumptions = assumptions->items,
                            .assumptions_n = assumptions->items_n,
                            .command = c->command,
                            .ranks = ranks,
                            .names = c->names.items,
                            .times = table ? table->values : c->runs[0].times,
                            .times_ranks = table && table->ranks < ranks ? table->ranks : ranks,
                            .times_steps = table ? table->steps : c->steps};
    snprintf(answer->subject, sizeof answer->subject, "%.70s · %d ranks · %s gradient · %.50s",
             c->work, ranks, c->gradient, c->platform);
    if (assumptions->failed ||
        pcs_slow_ranks_find(answer->times, answer->times_ranks, answer->times_steps, &slow) < 0)
        return -1;
    for (int i = 0; i < c->rules_n; i++)
        fill_rule(c, i, &answer->rules[answer->rules_n++]);
    if (slow.n > 0)
        fill_evened(c, &slow, &answer->rules[answer->rules_n++]);
    pcs_answer_choose(answer, &slow, slow_counted(c, &slow));
    pcs_slow_ranks_fini(&slow);
    return 0;
}
