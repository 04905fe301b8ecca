/*
 * Which row of a comparison is advised. docs/reference/compare-options.md states the same rules.
 */
#include <math.h>

#include "sim/tools/compare/answer/answer.h"

#define CAUTIOUS_ON_TIME 0.75
#define CAUTIOUS_LATE_STEPS 2
/* A bolder rule displaces a cautious one only with this many times its throughput. */
#define BOLD_THROUGHPUT 2
/* A repair that gains this much is advised whatever the rules gain, since nothing is late. */
#define REPAIR_GAIN_DECISIVE 0.1
/* Among gains that are this close, the earlier rule of the list wins. */
#define TIE 0.0005

bool pcs_answer_is_cautious(const struct pcs_answer_rule *rule)
{
    return rule->on_time.mean >= CAUTIOUS_ON_TIME && !(rule->late_by_steps > CAUTIOUS_LATE_STEPS) &&
           !(rule->never > 0) && !rule->skips && !rule->averages_weights;
}

int pcs_answer_find_row(const struct pcs_answer *answer, enum pcs_answer_role role)
{
    for (int i = 0; i < answer->rules_n; i++)
        if (answer->rules[i].role == role)
            return i;
    return -1;
}

static double gain_of(const struct pcs_answer *answer, int row)
{
    return row < 0 ? 0 : answer->rules[row].more_samples.mean;
}

static bool loses_nothing(const struct pcs_answer_rule *rule)
{
    return !(rule->never > 0);
}

/* @param accepts  NULL accepts every rule. @return -1 if no accepted rule gains anything */
static int find_fastest(const struct pcs_answer *answer,
                        bool (*accepts)(const struct pcs_answer_rule *))
{
    int best = -1;

    for (int i = 1; i < answer->rules_n; i++)
        if (pcs_answer_may_advise(&answer->rules[i]) && (!accepts || accepts(&answer->rules[i])) &&
            gain_of(answer, i) > gain_of(answer, best) + TIE)
            best = i;
    return best;
}

double pcs_answer_lossless_gain(const struct pcs_answer *answer)
{
    return gain_of(answer, find_fastest(answer, loses_nothing));
}

/* @return the rule with most gradients on time among those that gain enough, or -1 */
static int find_freshest(const struct pcs_answer *answer, double gain_min)
{
    int best = -1;

    for (int i = 1; i < answer->rules_n; i++)
        if (pcs_answer_may_advise(&answer->rules[i]) && gain_of(answer, i) >= gain_min &&
            (best < 0 || answer->rules[i].on_time.mean > answer->rules[best].on_time.mean))
            best = i;
    return best;
}

static int advise_rule(const struct pcs_answer *answer)
{
    const int cautious = find_fastest(answer, pcs_answer_is_cautious);
    const double bold_min = PCS_ANSWER_GAIN_PART * gain_of(answer, find_fastest(answer, NULL));

    if (gain_of(answer, cautious) < PCS_ANSWER_GAIN_MIN)
        return find_freshest(answer, fmax(bold_min, PCS_ANSWER_GAIN_MIN));
    const double displacing = BOLD_THROUGHPUT * (1 + gain_of(answer, cautious)) - 1;
    const int bold = find_freshest(answer, fmax(bold_min, displacing));
    return bold >= 0 ? bold : cautious;
}

int pcs_answer_advise(const struct pcs_answer *answer)
{
    const int rule = advise_rule(answer);
    const int repair =
        pcs_answer_find_row(answer, answer->suspects_stages ? PCS_ROLE_BALANCED : PCS_ROLE_EVENED);
    const double gain = gain_of(answer, repair), lossless = pcs_answer_lossless_gain(answer);

    if (gain < PCS_ANSWER_GAIN_MIN)
        return rule;
    /* Balancing also removes ordinary variation, so its gain is not that of the slow ranks alone.
     */
    if (answer->suspects_stages)
        return gain > lossless ? repair : rule;
    const double needed = PCS_ANSWER_GAIN_PART * fmin(lossless, gain_of(answer, rule));
    return gain >= fmin(needed, REPAIR_GAIN_DECISIVE) ? repair : rule;
}
