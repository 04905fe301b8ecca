/*
 * What an answer rests on, and the warnings about its input and its network. The caveats are in
 * rule_caveats.c.
 */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "sim/kinds/rules/spelling.h"
#include "sim/scenario/keys/delay_selection.h"
#include "sim/tools/compare/comparison.h"

/* A gradient without a unit that is smaller than this probably lacks its unit. */
#define SMALL_GRADIENT_BYTES 100000

#define ASK_FOR_BENCHMARK "give all_reduce_perf's benchmark output as --platform."
#define ASK_FOR_PLATFORM "name your cluster and its ranks_per_node in --platform."

/* ---- warnings -------------------------------------------------------------------------------- */

static void warn_of_input(struct pcs_comparison *c)
{
    const struct pcs_compare_request *request = c->job.request;
    const char *gradient = request->gradient;

    if (c->job.assumes_micro_batches)
        pcs_words_add(&c->warnings,
                      "%d micro-batches per step are assumed; set them with --micro-batches.",
                      c->job.layout.micro_batches);
    if (c->job.lacks_layout && !c->job.no_rule)
        pcs_words_add(&c->warnings,
                      "Several ranks form one replica, but it is not known which. Each rank is "
                      "taken as a replica, so these figures do not apply; give --layout.");
    if (c->job.has_parts_of_rule)
        pcs_words_add(&c->warnings,
                      "drop-compute draws each step in %u parts, which evens out the ranks. All "
                      "rules were given this workload; to choose the number of parts, set "
                      "workload.compute_parts.",
                      c->job.source.compute_parts);
    if (gradient && strspn(gradient, "0123456789. ") == strlen(gradient) &&
        c->job.gradient_bytes > 0 && c->job.gradient_bytes < SMALL_GRADIENT_BYTES)
        pcs_words_add(&c->warnings,
                      "--gradient %s means bytes. A unit is probably missing, as in %sMB.",
                      gradient, gradient);
    for (const char *const *note = request->warnings; note && *note; note++)
        pcs_words_add(&c->warnings, "%s", *note);
    pcs_benchmark_links_warn(&c->job.links, request->benchmark, &c->job.rules[0].scenario,
                             &c->warnings);
    pcs_words_add_lines(&c->warnings, c->job.source.data_notes);
    for (char **warning = c->job.import->warnings; warning && *warning; warning++)
        pcs_words_add(&c->warnings, "%s", *warning);
    if (c->job.import->is_mpi)
        pcs_words_add(
            &c->warnings,
            "compare cannot see other MPI calls. One that waits in the loop can hide stragglers or "
            "cancel a gain. If the loop has any, record the rule too and use pcollsim report.");
}

static double mean_of_member(const struct pcs_compare_job *job, int replica, int member)
{
    const size_t rank = (size_t)pcs_job_layout_rank(&job->layout, replica, member);
    const double *waits_s = job->import->replica_waits_s;

    return pcs_step_load_of(&job->measured.work_s[rank * job->measured.steps], job->measured.steps)
               .mean_s -
           (waits_s ? waits_s[rank] : 0);
}

/* Name the rank that is furthest behind its counterparts in the healthy replicas. */
static void name_slow_member(struct pcs_comparison *c)
{
    const struct pcs_compare_job *job = &c->job;
    const struct pcs_slow_ranks *slow = &c->slow;
    char **names = job->import->names;
    int worst = 0;
    double most = 0;

    if (slow->n == 0 || pcs_job_layout_members(&job->layout) == 1 || !names || job->slowdowns)
        return;
    const struct pcs_culprit *culprit = pcs_slow_ranks_worst(slow);
    const int replica = (int)culprit->first;
    for (int member = 0; member < pcs_job_layout_members(&job->layout); member++) {
        double others_s = 0;
        for (size_t r = 0; r < slow->ranks; r++)
            if (!pcs_slow_ranks_culprit_of(slow, r))
                others_s += mean_of_member(job, (int)r, member) / (double)(slow->ranks - slow->n);
        const double factor = mean_of_member(job, replica, member) / others_s;
        worst = factor > most ? member : worst;
        most = fmax(most, factor);
    }
    pcs_words_add(&c->warnings,
                  "In replica %d, rank %s takes %.1f times as long as its counterparts%s.", replica,
                  names[pcs_job_layout_rank(&job->layout, replica, worst)], most,
                  pcs_slow_ranks_is_steady(slow, culprit) ? "" : ", on average over all steps");
}

/* A log or a profile gets a range instead (other_networks.c). */
static void explain_unchecked_network(struct pcs_comparison *c)
{
    const struct pcs_compare_request *request = c->job.request;
    const struct pcs_time_unit unit = pcs_answer_time_unit(&c->answer);
    char step[PCS_TIME_TEXT_SIZE];

    if (c->answer.chosen > 0 &&
        (!request->whole || request->whole->source == PCS_SOURCE_RECORDING) && !request->platform &&
        !request->path)
        pcs_words_add(&c->warnings,
                      "This assumes the network %s, where a simulated step takes %s. If your "
                      "network is slower, give --platform.",
                      pcs_compare_default_platform(request),
                      pcs_time_text(&unit, c->answer.rules[0].step_s.mean, step));
}

static void explain_network(struct pcs_comparison *c)
{
    const struct pcs_recorded_network *network = &c->network;
    const struct pcs_import_result *whole = c->job.request->whole;

    if (!(network->real_step_s > 0) && !network->lacks_rule)
        explain_unchecked_network(c);
    if (!whole)
        return;
    const bool is_larger =
        c->job.replicas * pcs_job_layout_members(&c->job.layout) > whole->table->ranks;
    /* An assumption about the network matters most when it is extrapolated. */
    struct pcs_words *words = is_larger ? &c->warnings : &c->remarks;
    const char *assumed = pcs_compare_default_platform(c->job.request);
    const char *cure = whole->is_mpi ? ASK_FOR_PLATFORM : ASK_FOR_BENCHMARK;

    if (network->lacks_rule)
        pcs_words_add(&c->warnings,
                      "The recording's rule \"%s\" cannot be simulated, so the network is neither "
                      "fitted to the recording nor checked against it.",
                      whole->rule);
    else if (network->source == PCS_NETWORK_OUTGROWN)
        pcs_words_add(&c->warnings,
                      "The recorded gradient is too small to show the network for this one, so "
                      "the default %s is assumed; %s",
                      assumed, cure);
    else if (network->source == PCS_NETWORK_FIXED_COST && whole->hosts == 1)
        pcs_words_add(
            words, "One host shows no links between hosts, so %s is assumed. For several hosts, %s",
            assumed, cure);
    else if (network->source == PCS_NETWORK_FIXED_COST)
        pcs_words_add(
            words,
            "The gradient is too small to show a link rate, so %s is assumed. For a larger job, %s",
            assumed, cure);
    else if (network->is_bound)
        pcs_words_add(words,
                      "Communication was hidden, so the fitted rate is only a lower bound. "
                      "For the true rate, %s",
                      cure);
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
                      log->steps, pcs_compare_own_replicas(&c->job), unit, request->name);
    else
        pcs_words_add(words, "Step times: %s %s.", request->path ? "as in" : "drawn from",
                      request->name);
    if (log->rounding_s > 0)
        pcs_words_add(words,
                      "Rounding: many ranks have exactly the same time. Noise of at most 5 %% "
                      "of the last digit decides which of them arrives first.");
    if (log->job_ranks > pcs_compare_own_replicas(&c->job))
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
                      "measured steps, %s.",
                      c->resamples,
                      pcs_recorded_network_is_fitted(&c->network)
                          ? "and is widened for the error of the fitted network"
                          : "but not the errors of the network model");
    else if (c->seeds > 1)
        pcs_words_add(words,
                      "Interval: of the mean over %d simulations of %u steps. It does not cover "
                      "how well these times stand for your job.",
                      c->seeds, log->steps);
    else
        pcs_words_add(words, "Interval: a single simulation does not show the effect of chance.");
}

static void explain_traces(struct pcs_comparison *c)
{
    const uint32_t steps = c->first.log.steps;
    const uint32_t trace_steps = pcs_compare_copied_steps(&c->job, PCS_COPIES_ALIGNED);

    if (trace_steps > 0)
        pcs_words_add(&c->assumptions,
                      "Further ranks: they repeat a trace's deviations from other steps (copies: "
                      "aligned). Steps that are slow everywhere, such as checkpoints, stay in "
                      "place, and the recurring pauses of a single rank are not copied.");
    if (trace_steps > steps)
        pcs_words_add(&c->assumptions,
                      "Steps of the trace: the first %u of %u are simulated. Later steps only "
                      "supply deviations for the further ranks.",
                      steps, trace_steps);
    if (pcs_compare_copied_steps(&c->job, PCS_COPIES_SHIFTED) > 0)
        pcs_words_add(&c->assumptions,
                      "Shifted copies: further ranks replay a trace from random steps, as the "
                      "scenario asks (copies: shifted). Steps that are slow everywhere, such as "
                      "checkpoints, then act as stragglers, which overstates the gain.");
}

static void explain_selections(struct pcs_comparison *c)
{
    const struct pcs_compare_job *job = &c->job;

    if (pcs_compare_is_measured(job))
        return;
    pcs_scenario_note_selections(&job->source, job->run_steps > 0 ? job->run_steps : 1,
                                 &c->warnings);
    if (job->added_steps > 0)
        pcs_words_add(&c->warnings,
                      "the gain depends on the length of the run, and it holds for %" PRIu32
                      " steps instead of the scenario's %" PRIu32 ", because all ranks wait only "
                      "once in %d steps; `pcollsim sweep` runs any length",
                      job->run_steps, job->run_steps - job->added_steps, PCS_RULE_SYNC_PERIOD);
    if (job->run_steps > 0)
        pcs_words_add(&c->assumptions,
                      "Selected steps: the gain holds for a run of %" PRIu32 " steps, counted from "
                      "step 0 without a warm-up. Each rule runs on to the next step in which all "
                      "ranks wait, usually a multiple of %d.",
                      job->run_steps, PCS_RULE_SYNC_PERIOD);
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
    pcs_words_add(words, "Network: %s, with %s. Congestion is simulated, packets are not.",
                  pcs_compare_platform_name(c->job.request),
                  pcs_noise_key(sync) ? "its noise" : "no other jobs on it");
    if (pcs_compare_overlaps(sync))
        pcs_words_add(words,
                      "Communication: %d %s overlap with the last %.0f %% of a step, without "
                      "slowing it. The averaging of weights does not overlap.",
                      sync->collective.buckets, c->job.layers ? "measured buckets" : "buckets",
                      100 * sync->backward_share);
    else
        pcs_words_add(words,
                      "Communication: begins when the whole gradient is ready, under every rule.");
    if (pcs_compare_overlaps(sync) && pcs_compare_is_measured(&c->job))
        pcs_words_add(words, "Stalls: %s.",
                      pcs_compare_knows_stalls(&c->job)
                          ? "lie before or inside the backward pass, as recorded for each step"
                          : "are taken to come before the backward pass, since the times do not "
                            "tell. A rule with overlap=false does not depend on that");
    pcs_words_add(
        words, sync->platform.model == PCS_PLATFORM_GPUS
                   ? "Not waiting: its overhead on GPUs is an estimate that has not been measured."
                   : "Each rank: has a free core that communicates while it computes.");
}

void pcs_compare_explain(struct pcs_comparison *c)
{
    warn_of_input(c);
    name_slow_member(c);
    for (int i = 0; i < c->job.merged_rules.items_n; i++)
        pcs_words_add(&c->warnings, "%s", c->job.merged_rules.items[i]);
    explain_times(c);
    explain_traces(c);
    explain_selections(c);
    explain_communication(c);
    if (pcs_compare_has_barriers(&c->job))
        pcs_words_add(&c->assumptions,
                      "The loop's collectives: are barriers between the measured steps in which "
                      "they ran. They hold ranks back, but do not make late gradients fresh.");
    const bool is_mpi = c->job.import->is_mpi;
    if (is_mpi)
        pcs_words_add(&c->assumptions, "Own times: include any waiting in other MPI calls, which "
                                       "no rule removes. The loop is assumed to have none.");
    else
        pcs_words_add(&c->assumptions,
                      "Sharding: ZeRO (any stage) or FSDP across all replicas rules "
                      "out not waiting, because every step needs every shard.");
    pcs_words_add(&c->assumptions,
                  "Late gradients: count in a later step. \"Late by\" counts those steps, and is "
                  "not the age of the weights. Unless a rule skips steps or has its own bound, all "
                  "ranks wait for each other every %d steps.",
                  PCS_RULE_SYNC_PERIOD);
    pcs_words_add(&c->assumptions,
                  "Not simulated: learning. Late gradients can make training need more steps.%s",
                  is_mpi ? "" : " Check a small model with --schedules and pcoll_torch.replay().");
    explain_network(c);
}
