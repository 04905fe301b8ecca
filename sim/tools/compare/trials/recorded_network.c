#include "sim/tools/compare/trials/recorded_network.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "analysis/figure_text.h"
#include "sim/tools/compare/trials/variant.h"
#include "sim/tools/fit/root.h"

/* The time of a smaller gradient is mostly latency, which says nothing about a rate. */
#define RATE_BYTES_MIN (128 << 10)
#define HOST_GPUS_MAX 1024
#define NODE_BYTES_PER_S_MAX 1e14
/* Gloo sums around a ring, which is too costly to simulate for more ranks than this. */
#define RING_RANKS_MAX 64

/* A simulation reproduces the measured step if it differs by at most this share. */
constexpr double STEP_TOLERANCE = 0.05;
/* A stated platform is used as it is if it gives the measured step within this share. */
constexpr double STATED_TOLERANCE = 0.1;
/* A platform is replaced if its step is longer than the measured one by this share. */
constexpr double TOO_SLOW_SHARE = 0.02;
#define FASTEST_PLATFORM                                                                           \
    "{model: gpus, gpus: 8, inside: [1us + 2000GBps], between: [1us + 2000GBps]}"

/* A recording that exposes less of a step than this only bounds the rate. */
#define HIDDEN_SHARE 0.03
/* If nothing is exposed, the bound is the rate that lengthens a step by this share. */
#define VISIBLE_SHARE 0.002
/* The fit ends when it has explained all but this share of the exposed time. */
#define RESIDUAL_SHARE 0.002
/* A trial simulates about this many compute times, and at least STEPS_MIN steps. */
#define TRIAL_TIMES (1U << 18)
#define STEPS_MIN 96U

/* Errors of a speedup on shaped links (docs/evidence/validation.md): a constant part, and
 * parts of the exposed share. Real rounds start less promptly than simulated ones, so most errors
 * are losses. */
#define ERROR_BASE 0.01
#define ERROR_BELOW 0.12
#define ERROR_ABOVE 0.04

/* ---- the measured job ------------------------------------------------------------------------ */

static double simulate_rule(const struct pcs_compare_job *job, const struct pcs_scenario *rule,
                            struct pcs_error *error)
{
    const uint32_t steps =
        MAX(MIN(job->measured.steps, TRIAL_TIMES / (uint32_t)job->replicas), STEPS_MIN);
    struct pcs_rounds_calibration *calibration = NULL;
    struct pcs_answer_sample sample = {.step_s = NAN};
    [[gnu::cleanup(pcs_variant_fini)]] struct pcs_variant variant = {};
    struct pcs_trial trial = {.rule = rule,
                              .variant = &variant,
                              .machine = pcs_rounds_find_unsupported(rule) ? pcs_simulator_for(rule)
                                                                           : PCS_ON_ROUNDS};
    enum pcs_status status = pcs_variant_init(
        &variant, job, NULL, &(struct pcs_sequence_spec){.seed = rule->seed}, error);

    if (status == PCS_OK && trial.machine == PCS_ON_ROUNDS)
        status = pcs_trial_calibrate(&trial, STEPS_MIN, &calibration, error);
    trial.calibration = calibration;
    if (status == PCS_OK)
        status = pcs_trial_run(&trial, steps, NULL, &sample, error);
    pcs_rounds_calibration_destroy(calibration);
    return status == PCS_OK ? sample.step_s + pcs_loop_cost_s(job) : NAN;
}

/* Set simulated_step_s for the measured ranks, rule and gradient, or to NAN on failure. Everything
 * else is as in @p request. Also set `buckets`. */
static void simulate_measured(const struct pcs_compare_request *request,
                              struct pcs_recorded_network *network)
{
    const struct pcs_import_result *whole = request->whole;
    /* Copies that --ranks asks for stand for the ranks without a profile. */
    const int ranks = MAX(MIN(request->ranks, whole->job_ranks), whole->table->ranks);
    struct pcs_real_run run = {.name = request->name, .ranks = ranks};
    struct pcs_compare_request measured = *request;
    [[gnu::cleanup(pcs_compare_job_fini)]] struct pcs_compare_job job = {};
    struct pcs_error error = {.failure = PCS_FAILURE_RUN};

    snprintf(run.rule, sizeof run.rule, "%s", whole->rule);
    measured.measured = whole;
    measured.ranks = ranks;
    measured.layout = whole == request->measured ? request->layout : request->whole_layout;
    measured.gradient = whole->gradient_bytes > 0 ? NULL : request->gradient;
    measured.rules = ""; /* The real run supplies the rule. */
    measured.real_runs = &run;
    measured.real_runs_n = 1;
    network->simulated_step_s = NAN;
    if (pcs_compare_job_init(&job, &measured, &error) == 0) {
        const struct pcs_scenario *rule = &job.rules[job.real_rules[0]].scenario;
        free(job.slowdowns); /* The recorded times already show how fast their hosts were. */
        job.slowdowns = NULL;
        network->buckets = (int)rule->collective.buckets;
        network->simulated_step_s = simulate_rule(&job, rule, &error);
    }
    network->lacks_memory |=
        isnan(network->simulated_step_s) && error.failure == PCS_FAILURE_MEMORY;
}

/* ---- the fit --------------------------------------------------------------------------------- */

/* The one unknown is a time, per byte or per bucket, so a step grows with it almost linearly. */
struct fit {
    struct pcs_recorded_network *network;
    struct pcs_compare_request *request;
    int host_gpus;
    double target_s;
    double last_unknown; /* whose step is in network->simulated_step_s */
};

static void describe_links(struct fit *fit, double s_per_byte)
{
    const bool uses_nccl = fit->request->whole->uses_nccl;
    struct pcs_recorded_network *network = fit->network;
    const double rate =
        fmin(fmax(round(1 / s_per_byte), PCS_GPUS_BYTES_PER_S_MIN), PCS_GPUS_BYTES_PER_S_MAX);
    char host_rate[PCS_FIGURE_TEXT_SIZE];

    if (fit->request->whole->is_mpi) /* The limit covers both directions together. */
        snprintf(network->platform, sizeof network->platform,
                 "{preset: " PCS_COMPARE_MPI_PLATFORM
                 ", ranks_per_node: %d, node_bandwidth: %.0fBps}",
                 fit->host_gpus, fmin(2 * rate * fit->host_gpus, NODE_BYTES_PER_S_MAX));
    else
        snprintf(network->platform, sizeof network->platform,
                 "{model: gpus, gpus: %d, inside: [%s], between: [%s + %.0fBps]}", fit->host_gpus,
                 uses_nccl ? "5us + 300GBps" : "1us + 2000GBps", uses_nccl ? "6us" : "50us", rate);
    pcs_figure_rough_bytes(rate * fit->host_gpus, host_rate);
    snprintf(network->name, sizeof network->name, "fitted %s/s per host", host_rate);
    fit->request->platform = network->platform;
}

static double excess_s(double unknown, void *context)
{
    struct fit *fit = context;

    if (unknown != fit->last_unknown) {
        if (fit->network->source == PCS_NETWORK_LINK_RATE)
            describe_links(fit, unknown);
        else if (fit->network->source == PCS_NETWORK_LOGGED)
            fit->request->overhead =
                (struct pcs_compare_overhead){unknown / MAX(fit->network->buckets, 1), unknown};
        else
            fit->request->overhead.bucket_s = fit->request->overhead.whole_s = unknown;
        simulate_measured(fit->request, fit->network);
        fit->last_unknown = unknown;
    }
    return fit->network->simulated_step_s - fit->target_s;
}

/* Leave the request at the root, or at the end of the range that is nearer to it.
 * @param visible_share  the least share of a step that the unknown must add
 * @return the time by which the recorded step exceeds the fastest one */
static double solve(struct fit *fit, double least, double most, double visible_share)
{
    const double real_s = fit->network->real_step_s;

    fit->last_unknown = NAN;
    fit->target_s = 0;
    const double fastest_s = excess_s(least, fit);
    fit->target_s = fmax(real_s, (1 + visible_share) * fastest_s);
    pcs_root_find((gsl_function){excess_s, fit}, least, most,
                  RESIDUAL_SHARE * (fit->target_s - fastest_s));
    fit->network->exposed_share = fmax(real_s - fastest_s, 0) / real_s;
    return fmax(real_s - fastest_s, 0);
}

static void fit_rate(struct fit *fit)
{
    struct pcs_recorded_network *network = fit->network;
    const struct pcs_import_result *whole = fit->request->whole;

    fit->host_gpus = MIN(howmany(whole->job_ranks, whole->hosts), HOST_GPUS_MAX);
    fit->request->uses_ring = whole->uses_gloo && fit->host_gpus == 1 && !fit->request->layout &&
                              !whole->has_subgroups && whole->sharding != PCS_SHARDING_HYBRID &&
                              MAX(whole->job_ranks, fit->request->ranks) <= RING_RANKS_MAX;
    /* At this rate the allreduce alone takes longer than the recorded step. */
    const double slowest = 2 * whole->step_s * fit->host_gpus / (double)whole->gradient_bytes;
    const double fastest = 1 / PCS_GPUS_BYTES_PER_S_MAX;
    solve(fit, fastest, fmin(fmax(slowest, 2 * fastest), 1 / PCS_GPUS_BYTES_PER_S_MIN),
          VISIBLE_SHARE);
    network->is_bound = network->exposed_share < HIDDEN_SHARE;
}

static void fit_fixed_cost(struct fit *fit)
{
    const struct pcs_import_result *whole = fit->request->whole;
    struct pcs_compare_overhead *overhead = &fit->request->overhead;
    const double unexplained_s = solve(fit, 0, 2 * whole->step_s, 0);
    const double buckets = whole->layers ? (double)whole->layers->n : 1;
    char cost[PCS_FIGURE_TEXT_SIZE];

    if (fit->network->buckets == 1) {
        /* The fit has found the cost of all buckets together. */
        overhead->bucket_s = overhead->whole_s / buckets;
    } else {
        /* Sent whole, a gradient also exposes what the backward pass hid. With NCCL the platform
         * accounts for that. */
        const double hidden_s = whole->uses_nccl || whole->is_mpi
                                    ? 0
                                    : pcs_compare_gloo_s((double)whole->gradient_bytes);
        overhead->whole_s = fmin(buckets * overhead->bucket_s, unexplained_s + hidden_s);
    }
    pcs_figure_text(overhead->bucket_s, "s", cost);
    snprintf(fit->network->name, sizeof fit->network->name, "%s and a fitted %s per round",
             pcs_compare_default_platform(fit->request), cost);
}

/* A platform that is too fast gets a further time per allreduce; one that is too slow is replaced.
 */
static void fit_allreduce(struct fit *fit)
{
    struct pcs_recorded_network *network = fit->network;
    struct pcs_compare_request *request = fit->request;
    const char *name = request->platform ? "your platform" : pcs_compare_default_platform(request);
    char cost[PCS_FIGURE_TEXT_SIZE];

    simulate_measured(request, network);
    const double miss = network->simulated_step_s / network->real_step_s - 1;
    if (request->platform && !(fabs(miss) > STATED_TOLERANCE)) {
        network->source = PCS_NETWORK_GIVEN;
        return;
    }
    if (miss > TOO_SLOW_SHARE) {
        request->platform = FASTEST_PLATFORM;
        request->benchmark = NULL;
        name = "ideal links";
    }
    solve(fit, 0, 2 * network->real_step_s, 0);
    pcs_figure_text(request->overhead.whole_s, "s", cost);
    snprintf(network->name, sizeof network->name, "%s and a fitted %s per allreduce", name, cost);
}

static enum pcs_network_source choose_source(const struct pcs_compare_job *asked)
{
    const struct pcs_compare_request *request = asked->request;
    const struct pcs_import_result *whole = request->whole;
    const bool is_recording = whole->source == PCS_SOURCE_RECORDING;

    if (request->platform && (is_recording || request->gradient || whole->gradient_bytes > 0))
        return PCS_NETWORK_GIVEN;
    if (pcs_compare_outgrows_recording(asked))
        return PCS_NETWORK_OUTGROWN;
    if (whole->hosts == 0)
        return PCS_NETWORK_LOGGED;
    return whole->hosts > 1 && whole->gradient_bytes >= RATE_BYTES_MIN ? PCS_NETWORK_LINK_RATE
                                                                       : PCS_NETWORK_FIXED_COST;
}

static enum pcs_status check_step(struct pcs_recorded_network *network,
                                  const struct pcs_import_result *whole, struct pcs_error *error)
{
    const double real_s = network->real_step_s, simulated_s = network->simulated_step_s;

    if (network->lacks_rule)
        pcs_error_set(error, "The recording's rule \"%s\" cannot be simulated.", whole->rule);
    else if (fabs(simulated_s - real_s) > STEP_TOLERANCE * real_s)
        pcs_error_set(error, "A real step took %.3g s, but a simulated one takes %.3g s.", real_s,
                      simulated_s);
    else
        return PCS_OK;
    network->misses_step = true;
    return PCS_BAD_INPUT;
}

enum pcs_status pcs_recorded_network_find(struct pcs_recorded_network *network,
                                          struct pcs_compare_request *request,
                                          struct pcs_error *error)
{
    const struct pcs_import_result *whole = request->whole;
    struct pcs_compare_request fitted = *request;
    struct fit fit = {.network = network, .request = &fitted};

    *network = (struct pcs_recorded_network){.source = PCS_NETWORK_GIVEN};
    if (!whole || !(whole->step_s > 0 || whole->has_logged_step))
        return PCS_OK;
    [[gnu::cleanup(pcs_compare_job_fini)]] struct pcs_compare_job asked = {};
    if (pcs_compare_job_init(&asked, request, error) < 0)
        return error->failure == PCS_FAILURE_MEMORY ? PCS_FAILED : PCS_BAD_INPUT;
    network->source = choose_source(&asked);
    network->real_step_s = whole->has_logged_step
                               ? pcs_trace_spread(whole->table).slowest_s + whole->logged_rest_s
                               : whole->step_s;
    if (whole->source == PCS_SOURCE_RECORDING) { /* Its links are fitted to its own buckets. */
        fitted.no_overlap = false;
        fitted.buckets = 0;
    }
    if (network->source == PCS_NETWORK_LOGGED)
        fit_allreduce(&fit);
    else if (network->source == PCS_NETWORK_LINK_RATE)
        fit_rate(&fit);
    else if (network->source == PCS_NETWORK_FIXED_COST)
        fit_fixed_cost(&fit);
    fitted.no_overlap = request->no_overlap;
    fitted.buckets = request->buckets;
    simulate_measured(&fitted, network);
    if (network->lacks_memory)
        return PCS_FAIL_MEMORY(error);
    if (isnan(network->simulated_step_s))
        *network =
            (struct pcs_recorded_network){.source = PCS_NETWORK_GIVEN, .lacks_rule = *whole->rule};
    const enum pcs_status status = request->platform ? PCS_OK : check_step(network, whole, error);
    if (pcs_recorded_network_is_fitted(network)) {
        *request = fitted;
        request->platform_name = network->name;
    }
    return status;
}

void pcs_recorded_network_widen(const struct pcs_recorded_network *network,
                                struct pcs_estimate *gain)
{
    const double speedup = 1 + gain->mean, share = network->exposed_share;

    if (!pcs_recorded_network_is_fitted(network) || isnan(gain->low))
        return;
    gain->low = fmax(gain->low - speedup * (ERROR_BASE + ERROR_BELOW * share), -1);
    gain->high += speedup * (ERROR_BASE + ERROR_ABOVE * share);
}
