/*
 * What an answer rests on, and the warnings that could reverse its advice.
 */
#include <math.h>
#include <string.h>

#include "sim/compare/comparison.h"
#include "sim/rules/spelling.h"

/* With N measured times, stalls that hit 3 P / N of the steps of P ranks can go unseen. This many
 * times per simulated rank keep that share at a tenth. */
#define TIMES_PER_RANK 30.0
/* A gradient without a unit that is smaller than this probably lacks its unit. */
#define SMALL_GRADIENT_BYTES 100000
/* The baseline may differ from the measured step by this share without a warning. */
#define STEP_TOLERANCE 0.1

/* ---- warnings -------------------------------------------------------------------------------- */

static void warn_of_stages(struct pcs_comparison *c)
{
    const int stages = c->stages.n, replicas = stages > 0 ? c->first.log.ranks / stages : 0;
    char layout[64] = "pp=STAGES,dp=REPLICAS";

    if (stages > 0 && c->stages.is_interleaved)
        snprintf(layout, sizeof layout, "dp=%d,pp=%d", replicas, stages);
    else if (stages > 0)
        snprintf(layout, sizeof layout, "pp=%d,dp=%d", stages, replicas);
    if (stages > 0 || c->answer.suspects_stages)
        pcs_words_add(
            &c->warnings,
            "The times look like pipeline stages. If they are, these figures do not apply: add an "
            "option such as --layout %s --micro-batches M. If not, add --layout dp=%d.",
            layout, c->job.layout.sizes[PCS_AXIS_DP]);
    if (c->job.assumes_micro_batches)
        pcs_words_add(&c->warnings,
                      "%d micro-batches per step are assumed; set them with --micro-batches.",
                      c->job.layout.micro_batches);
}

static void warn_of_sample(struct pcs_comparison *c)
{
    const struct pcs_step_log *log = &c->first.log;
    const double needed = ceil(TIMES_PER_RANK * log->job_ranks / log->ranks);
    const char *unit = pcs_answer_unit(&c->answer), *plural = log->ranks == 1 ? "" : "s";

    if (log->steps < needed)
        pcs_words_add(&c->warnings,
                      "The sample is too small for %d %ss: it can miss rare stalls. Measure at "
                      "least %.0f steps of %d %s%s, not %u.",
                      log->job_ranks, unit, needed, log->ranks, unit, plural, log->steps);
    if (log->job_ranks == log->ranks)
        return;
    if (log->ranks < PCS_COPIES_RANKS_MIN)
        pcs_words_add(&c->warnings,
                      "With %d measured %s%s, slow steps of the whole job cannot be told from "
                      "stragglers reliably. Measure at least %d.",
                      log->ranks, unit, plural, PCS_COPIES_RANKS_MIN);
    if (c->slow.n > 0)
        pcs_words_add(&c->warnings,
                      "The persistently slow %ss are copied too: %d in every %d. The log cannot "
                      "tell whether a larger job has as many.",
                      unit, c->slow.n, log->ranks);
}

static void warn_of_input(struct pcs_comparison *c)
{
    const struct pcs_compare_request *request = c->job.request;
    const struct pcs_import_result *measured = request->measured;
    const char *gradient = request->gradient;
    const double step_s = c->answer.rules[0].step_s.mean;

    if (gradient && strspn(gradient, "0123456789. ") == strlen(gradient) &&
        c->job.gradient_bytes > 0 && c->job.gradient_bytes < SMALL_GRADIENT_BYTES)
        pcs_words_add(&c->warnings,
                      "--gradient %s means bytes. A unit is probably missing, as in %sMB.",
                      gradient, gradient);
    for (const char *const *note = request->warnings; note && *note; note++)
        pcs_words_add(&c->warnings, "%s", *note);
    for (const char *line = c->job.source.data_notes; line && *line; line = strchr(line, '\n') + 1)
        pcs_words_add(&c->warnings, "%.*s", (int)strcspn(line, "\n"), line);
    if (!measured)
        return;
    for (char **warning = measured->warnings; warning && *warning; warning++)
        pcs_words_add(&c->warnings, "%s", *warning);
    if (measured->replica_ranks > 1 && !request->layout && !c->answer.has_replicas &&
        !c->job.no_rule)
        pcs_words_add(&c->warnings,
                      "The profiles show replicas of %d ranks, but do not cover whole replicas. "
                      "Each rank is taken as a replica, which overstates the gain.",
                      measured->replica_ranks);
    if (pcs_compare_is_as_measured(&c->job) && !*measured->rule &&
        fabs(step_s / measured->step_s - 1) > STEP_TOLERANCE)
        pcs_words_add(&c->warnings,
                      "A real step took %.3g s, but a simulated one takes %.3g s. Your network "
                      "probably differs from %s; describe it with --platform.",
                      measured->step_s, step_s, pcs_compare_platform_name(request));
}

static void warn_of_machine(struct pcs_comparison *c)
{
    int n = 0, named = 0;

    for (int i = 1; i < c->job.rules_n; i++) {
        if (c->plans[i].machine != PCS_ON_ROUNDS || !c->plans[i].validity.reason)
            continue;
        if (n++ == 0 || i == c->answer.chosen)
            named = i;
    }
    if (n > 0)
        pcs_words_add(&c->warnings,
                      "The round-level model is only approximate for %s%s, because %s. The "
                      "intervals are widened; --machine built-in is exact but slower.",
                      c->job.rules[named].name,
                      n > 2   ? " and other rules"
                      : n > 1 ? " and another rule"
                              : "",
                      c->plans[named].validity.reason);
}

static double mean_of_member(const struct pcs_compare_job *job, int replica, int member)
{
    const size_t rank = (size_t)pcs_job_layout_rank(&job->layout, replica, member);

    return pcs_step_load_of(&job->measured.work_s[rank * job->measured.steps], job->measured.steps)
        .mean_s;
}

/* Name the rank that is furthest behind its counterparts in the healthy replicas. */
static void name_slow_member(struct pcs_comparison *c)
{
    const struct pcs_compare_job *job = &c->job;
    char **names = job->request->measured ? job->request->measured->names : NULL;
    int replica = 0, worst = 0;
    double most = 0;

    if (c->slow.n == 0 || pcs_job_layout_members(&job->layout) == 1 || !names)
        return;
    while (c->slow.factor[replica] < c->slow.most)
        replica++;
    for (int member = 0; member < pcs_job_layout_members(&job->layout); member++) {
        double others_s = 0;
        for (int r = 0; r < c->slow.ranks; r++)
            if (!(c->slow.factor[r] > 1))
                others_s += mean_of_member(job, r, member) / (c->slow.ranks - c->slow.n);
        const double factor = mean_of_member(job, replica, member) / others_s;
        worst = factor > most ? member : worst;
        most = fmax(most, factor);
    }
    pcs_words_add(&c->warnings,
                  "In replica %d, rank %s takes %.1f times as long as its counterparts.", replica,
                  names[pcs_job_layout_rank(&job->layout, replica, worst)], most);
}

/* ---- assumptions ----------------------------------------------------------------------------- */

static void explain_times(struct pcs_comparison *c)
{
    const struct pcs_compare_request *request = c->job.request;
    const struct pcs_step_log *log = &c->first.log;
    const char *unit = pcs_answer_unit(&c->answer);
    struct pcs_words *words = &c->assumptions;

    if (pcs_compare_is_measured(&c->job))
        pcs_words_add(words,
                      "Step times: all %u steps of %d %ss in %s. Stalls that the log does not hold "
                      "are not simulated.",
                      log->steps, log->ranks, unit, request->name);
    else
        pcs_words_add(words, "Step times: %s %s.", request->path ? "as in" : "drawn from",
                      request->name);
    if (log->job_ranks > log->ranks)
        pcs_words_add(words,
                      "Further %ss: they repeat the measured deviations from other steps. Steps "
                      "that are slow everywhere, such as checkpoints, stay in place.",
                      unit);
    if (log->copies.duty_rank >= 0)
        pcs_words_add(words,
                      "Recurring pauses: those of %s %s are taken as its own duty, such as saving "
                      "the model, and are not copied.",
                      unit, c->job.names.items[log->copies.duty_rank]);
    if (c->resamples > 0)
        pcs_words_add(words,
                      "Interval: from %d block resamples of the log. It covers the chance in the "
                      "measured steps, but not the errors of the network model.",
                      c->resamples);
    else if (c->seeds > 1)
        pcs_words_add(words,
                      "Interval: of the mean over %d simulations of %u steps. It does not cover "
                      "how well these times stand for your job.",
                      c->seeds, log->steps);
    else
        pcs_words_add(words, "Interval: a single simulation does not show the effect of chance.");
}

static void explain_communication(struct pcs_comparison *c)
{
    const struct pcs_scenario *sync = &c->job.rules[0].scenario;
    struct pcs_words *words = &c->assumptions;

    if (sync->replica_gpus > 1)
        pcs_words_add(
            words,
            "Replicas: %d GPUs each. A replica arrives with its slowest GPU, and each GPU sends "
            "its own shard. Communication inside a replica counts only if the times include it.",
            sync->replica_gpus);
    pcs_words_add(
        words, "Network: %s, with no other jobs on it. Congestion is simulated, packets are not.",
        pcs_compare_platform_name(c->job.request));
    if (sync->collective.overlap && sync->collective.buckets > 1)
        pcs_words_add(words,
                      "Communication: %d %s overlap with the last %.0f %% of a step, without "
                      "slowing it. The averaging of weights does not overlap.",
                      sync->collective.buckets, c->job.layers ? "measured buckets" : "buckets",
                      100 * sync->backward_share);
    else
        pcs_words_add(
            words, "Communication: begins when the whole gradient is ready, under every rule.%s",
            c->job.neglects_overlap ? " It takes less than 1 % of a step, so overlap is left out."
                                    : "");
    pcs_words_add(
        words, sync->platform.model == PCS_PLATFORM_GPUS
                   ? "Not waiting: its overhead on GPUs is an estimate that has not been measured."
                   : "Each rank: has a free core that communicates while it computes.");
}

void pcs_compare_explain(struct pcs_comparison *c)
{
    warn_of_stages(c);
    warn_of_input(c);
    if (pcs_compare_is_measured(&c->job)) {
        name_slow_member(c);
        warn_of_sample(c);
    }
    warn_of_machine(c);
    for (int i = 0; i < c->job.merged_rules.items_n; i++)
        pcs_words_add(&c->warnings, "%s", c->job.merged_rules.items[i]);
    explain_times(c);
    explain_communication(c);
    pcs_words_add(&c->assumptions, "Sharding: ZeRO (any stage) or FSDP across all replicas rules "
                                   "out not waiting, because every step needs every shard.");
    pcs_words_add(&c->assumptions,
                  "Late gradients: count in a later step. \"Late by\" counts those steps, and is "
                  "not the age of the weights. Unless a rule skips steps or has its own bound, all "
                  "ranks wait for each other every %d steps.",
                  PCS_RULE_SYNC_PERIOD);
    pcs_words_add(&c->assumptions,
                  "Not simulated: learning. Late gradients can make training need more steps. "
                  "Check a small model with --schedules and pcoll_torch.replay().");
}
