/*
 * What stands between the simulated gain and a real one: the backend, the bound on the queue and
 * the position of stalls.
 */
#include <math.h>

#include "analysis/figure_text.h"
#include "sim/base/text/allocate.h"
#include "sim/tools/compare/comparison.h"

/* A larger bound is mentioned if it adds this much to the gain. */
#define MUCH_MORE 0.05
/* The gain needs NCCL if gloo would lengthen a step by more than this share. */
#define GLOO_SHARE_MAX 0.01
/* The collectives of a trainer are mentioned from this share of a step on. */
#define REMOVED_SHARE_MIN 0.02

bool pcs_compare_needs_nccl(const struct pcs_comparison *c)
{
    const struct pcs_import_result *measured = c->job.import;
    const double allreduce_s = isnan(c->job.allreduce_s) ? 0 : c->job.allreduce_s;
    const bool is_fitted = pcs_recorded_network_is_fitted(&c->network);

    if (measured->is_mpi || (is_fitted && measured->uses_gloo))
        return false;
    if (measured->is_on_cpu && c->network.source != PCS_NETWORK_OUTGROWN)
        return false;
    return pcs_compare_gloo_s(pcs_compare_rank_bytes(&c->job)) - allreduce_s >
           GLOO_SHARE_MAX * c->job.mean_step_s;
}

static void explain_bound(struct pcs_comparison *c)
{
    const struct pcs_answer_rule *advised = &c->answer.rules[c->answer.chosen];
    const struct pcs_answer_rule *unbounded = &c->answer.rules[c->unbounded];
    char memory[PCS_FIGURE_TEXT_SIZE];

    if (c->unbounded == 0 || unbounded->age_max_steps <= PCS_COMPARE_STALENESS ||
        unbounded->more_samples.mean < advised->more_samples.mean + MUCH_MORE)
        return;
    pcs_figure_rough_bytes(pcs_compare_memory_bytes(&c->job, unbounded->age_max_steps), memory);
    pcs_words_add(
        &c->remarks,
        "A larger bound gains more: %.0f %% with max_staleness=%u, for up to %s of memory "
        "per rank%s.",
        100 * unbounded->more_samples.mean, unbounded->age_max_steps, memory,
        c->answer.memory_proviso);
}

/* The table shows a rule that looks like the advice, but it is not safe to run as it stands. */
static void explain_displaced_rule(struct pcs_comparison *c)
{
    const int plain = c->plain_advice, chosen = c->answer.chosen;
    const int configured = plain > 0 ? c->job.rules[plain].configured : 0;
    char memory[PCS_FIGURE_TEXT_SIZE];

    if (configured == 0 || configured == plain || configured == chosen ||
        c->answer.rules[configured].more_samples.mean >= c->answer.rules[plain].more_samples.mean)
        return;
    pcs_figure_rough_bytes(c->answer.rules[plain].memory_bytes, memory);
    [[gnu::cleanup(pcs_free)]] char *risk =
        pcs_compare_needs_bound(&c->job)
            ? pcs_text_format("can take %s of memory per rank%s", memory, c->answer.memory_proviso)
            : pcs_text_copy("assumes that stalls come before the backward pass");
    pcs_words_add(&c->remarks, "As shown, %s %s. As \"%s\" it gains %.1f %%.",
                  c->job.rules[plain].name, risk, c->job.rules[configured].name,
                  100 * c->answer.rules[configured].more_samples.mean);
}

static void explain_trainer(struct pcs_comparison *c)
{
    const double share = c->job.import->loop.removed_s / c->answer.rules[0].step_s.mean;

    if (share >= REMOVED_SHARE_MIN)
        pcs_words_add(&c->remarks,
                      "The gain includes the %.0f %% of a step that the trainer spends in "
                      "collectives which attach() removes.",
                      100 * share);
}

void pcs_compare_explain_delivery(struct pcs_comparison *c)
{
    const int chosen = c->answer.chosen;

    explain_displaced_rule(c);
    if (chosen <= 0 || c->answer.rules[chosen].role != PCS_ROLE_RULE)
        return;
    if (!*c->answer.rules[chosen].code) {
        c->answer.runner = pcs_compare_name_runner(&c->job, chosen);
        return;
    }
    if (!pcs_compare_is_attachable(&c->job, chosen))
        return;
    explain_bound(c);
    explain_trainer(c);
    if (pcs_compare_overlaps(&c->job.rules[chosen].scenario) && c->first.log.pause_above_s &&
        !pcs_compare_knows_stalls(&c->job))
        pcs_words_add(&c->remarks, "The gain assumes that stalls come before the backward pass. "
                                   "pcoll_torch.record() measures where they are.");
    if (pcs_compare_needs_nccl(c))
        c->answer.runner =
            "The NCCL path has never run on a GPU, and can deadlock beside other NCCL calls.";
}
