/*
 * What the rules would gain if the measured loop had no collectives of its own. A second comparison
 * finds that, because another rule or configuration can then be the best one.
 */
#include <ctype.h>

#include "sim/tools/compare/comparison.h"

/* A smaller difference in gain is not worth a change to the loop. */
#define WORTHWHILE 0.01

static double advised_gain(const struct pcs_answer *answer, int row)
{
    return row > 0 && answer->rules[row].role == PCS_ROLE_RULE
               ? answer->rules[row].more_samples.mean
               : 0;
}

static void take_advice(struct pcs_comparison *c, const struct pcs_answer *freed)
{
    const int advised = pcs_answer_advise(&c->answer);

    /* If the loop as it is needs a bolder rule, a cautious one is worth naming at any gain. */
    const bool is_more_cautious = advised_gain(freed, freed->chosen) > 0 &&
                                  advised_gain(&c->answer, advised) > 0 &&
                                  pcs_answer_is_cautious(&freed->rules[freed->chosen]) &&
                                  !pcs_answer_is_cautious(&c->answer.rules[advised]);
    if (!is_more_cautious &&
        advised_gain(freed, freed->chosen) < advised_gain(&c->answer, advised) + WORTHWHILE)
        return;
    const char *headline = pcs_string_text(&freed->headline);
    pcs_string_set(&c->after_removal, "%c%s", tolower(*headline), headline + 1);
    c->answer.gains_by_removal = true;
}

enum pcs_status pcs_compare_try_removal(struct pcs_comparison *c, struct pcs_error *error)
{
    if (!pcs_compare_has_barriers(&c->job))
        return PCS_OK;
    /* The request has the fitted network. */
    [[gnu::cleanup(pcs_compare_fini)]] struct pcs_comparison freed = {.request = c->request,
                                                                      .network = c->network};
    freed.request.removes_collectives = true;
    const enum pcs_status status = pcs_compare_run_beside(c, &freed, error);
    if (status == PCS_OK)
        take_advice(c, &freed.answer);
    for (int i = 0; status == PCS_OK && i < c->request.real_runs_n; i++)
        c->freed_predictions[i] = pcs_answer_predict(&freed.answer, freed.job.real_rules[i]);
    return status;
}
