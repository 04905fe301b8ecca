/*
 * PyTorch's profiles (Kineto), a file a rank.
 *
 * A kernel belongs to the step in which it was launched: the host runs ahead of the device. Launch
 * and kernel have the same correlation number.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/compare.h"
#include "workloads/import/names.h"
#include "workloads/import/profiles/events.h"
#include "workloads/import/profiles/kineto.h"

/* ---- events -----------------------------------------------------------------------------------
 */

static void take_device_work(struct pcs_kineto *k, const struct pcs_event *event)
{
    const double end = event->start_us + event->length_us;
    const bool is_copy = pcs_starts_with(event->category, "gpu_mem");

    if ((event->collective[0] && !is_copy) || strstr(event->name, "nccl") ||
        strstr(event->name, "rccl") || strstr(event->name, "msccl"))
        PCS_KINETO_ADD(k, collectives, pcs_kineto_describe(event));
    else if (event->start_us == 0 && end == 0)
        PCS_KINETO_ADD(k, untimed, event->correlation);
    else
        PCS_KINETO_ADD(k, kernels,
                       (struct pcs_kineto_kernel){event->correlation, event->start_us, end});
}

static void take_annotation(struct pcs_kineto *k, const struct pcs_event *event)
{
    const double end = event->start_us + event->length_us;
    struct pcs_kineto_step step = {.start = event->start_us, .end = end};

    k->calls_nccl |= pcs_starts_with(event->name, "nccl:");
    if (pcs_starts_with(event->name, "gloo:")) {
        PCS_KINETO_ADD(k, gloo, pcs_kineto_describe(event));
    } else if (pcs_starts_with(event->name, "nccl:") || pcs_starts_with(event->name, "c10d::") ||
               pcs_starts_with(event->name, "record_param_comms")) {
        PCS_KINETO_ADD(k, calls, pcs_kineto_describe(event));
    } else if (pcs_starts_with(event->name, "autograd::engine::evaluate_function")) {
        PCS_KINETO_ADD(k, backwards, (struct pcs_kineto_span){step.start, end});
    } else if (pcs_starts_with(event->name, "DistributedDataParallel.forward")) {
        PCS_KINETO_ADD(k, forwards, (struct pcs_kineto_span){step.start, end});
    } else if (pcs_starts_with(event->name, "ProfilerStep#")) {
        k->loop_thread = event->thread;
        step.number = (double)strtoll(strchr(event->name, '#') + 1, NULL, 10);
        PCS_KINETO_ADD(k, steps, step);
    } else if (pcs_starts_with(event->name, "Optimizer.step#")) {
        k->loop_thread = event->thread;
        k->has_sharded_optimizer |= strstr(event->name, "#ZeroRedundancyOptimizer") != NULL;
        if (!k->optimizer[0])
            stpcpy(k->optimizer, event->name);
        if (strcmp(k->optimizer, event->name) == 0)
            PCS_KINETO_ADD(k, optimizers, step);
    }
}

static void take(void *context, const struct pcs_event *event)
{
    struct pcs_kineto *k = context;
    const char *category = event->category, *name = event->name;

    if (event->phase != 'X')
        return;
    if (strcasecmp(category, "kernel") == 0 || pcs_starts_with(category, "gpu_mem")) {
        take_device_work(k, event);
    } else if (strcmp(category, "python_function") == 0) {
        pcs_kineto_take_frame(k, event);
    } else if (strcmp(category, "cuda_runtime") == 0 || strcmp(category, "cuda_driver") == 0 ||
               strcmp(category, "Runtime") == 0) {
        if (strstr(name, "Launch") || strstr(name, "Mem"))
            PCS_KINETO_ADD(k, launches,
                           (struct pcs_kineto_launch){event->correlation, event->start_us,
                                                      strstr(name, "LaunchKernel") != NULL,
                                                      strstr(name, "GraphLaunch") != NULL, false});
    } else if (strcmp(category, "gpu_user_annotation") != 0) {
        take_annotation(k, event);
    }
}

/* ---- steps ------------------------------------------------------------------------------------
 */

/* Add the own time of a step, which begins at the end of the one before. */
static void add_step(struct pcs_kineto *k, const struct pcs_kineto_step *step,
                     struct pcs_import_time time, struct pcs_import *import)
{
    const struct pcs_kineto_step *before = step - 1;

    if (!step->is_good || !step->has_time || !(step->ready > before->done))
        return;
    time.step = step->number;
    time.seconds =
        (step->ready - before->done - pcs_kineto_stalled(k, before->done, step->ready)) / 1e6;
    import->steps_s += (step->done - before->done) / 1e6;
    import->steps_n++;
    if (step->backward > before->done) {
        import->backward_s += pcs_kineto_backward(k, step, step->ready) / 1e6;
        import->own_s += time.seconds;
    }
    pcs_import_add(import, &time);
    pcs_kineto_find_blocking(k, before, step, import);
}

/* ---- the file ---------------------------------------------------------------------------------
 */

/* @return NULL, or what the profile lacks */
static const char *find_missing(const struct pcs_kineto *k)
{
    if (k->steps_n == 0)
        return "no steps in the profile, expected a profiler with schedule=... and a call of "
               "profiler.step() after each step";
    if (k->collectives_n == 0)
        return k->calls_nccl
                   ? "no NCCL kernels in the profile, expected one with ProfilerActivity.CUDA"
                   : "no collectives in the profile, expected a job that reduces gradients with "
                     "NCCL, RCCL or gloo";
    for (size_t i = 0; i < k->collectives_n; i++) {
        if (k->collectives[i].operation != PCS_KINETO_UNKNOWN)
            return NULL;
    }
    return "the profile does not say which collectives its kernels run, expected one with "
           "ProfilerActivity.CPU and without CUDA graphs";
}

/* @return the names of the collectives, or "" if any collective reduces gradients */
static const char *list_other_collectives(const struct pcs_kineto *k, struct pcs_import *import)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary seen = {};
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string list = {};

    for (size_t i = 0; i < k->collectives_n; i++) {
        const struct pcs_kineto_collective *c = &k->collectives[i];
        const char *name = c->operation == PCS_KINETO_POINT_TO_POINT ? "send or recv" : c->name;
        const bool is_reduction =
            c->operation == PCS_KINETO_ALLREDUCE || c->operation == PCS_KINETO_REDUCE_SCATTER;
        const int known = seen.n;
        if (c->is_gradient)
            return "";
        if (pcs_dictionary_add_text(&seen, name) == known)
            pcs_string_add(&list, "%s%s%s", pcs_string_separator(&list, ", "), name,
                           is_reduction ? " of other values" : "");
    }
    return pcs_import_keep(import, &list);
}

static int refuse_nothing(const struct pcs_kineto *k, const char *file, struct pcs_import *import)
{
    if ((double)k->found < PCS_KINETO_COMPLETE * (double)k->launched)
        return pcs_import_refuse(import, file,
                                 "%zu of %zu kernels that were launched are missing, expected a "
                                 "whole profile, not thinned out or cut off",
                                 k->launched - k->found, k->launched);
    if (k->untimed_steps > 0)
        return pcs_import_refuse(
            import, file,
            "%zu steps have kernels with a zero timestamp, expected two steps in a row without any",
            k->untimed_steps);
    const char *others = list_other_collectives(k, import);
    if (*others)
        return pcs_import_refuse(import, file,
                                 "the profile has only these collectives: %s; expected a job that "
                                 "sums its gradients with all_reduce or reduce_scatter",
                                 others);
    return pcs_import_refuse(
        import, file,
        "no two steps in a row that reduce the same gradients, expected a complete profile of "
        "three or more optimizer steps (active=3 in the profiler's schedule)");
}

/* Leave out the last step of a file that was cut off: something of it may be missing. */
static void leave_out_last(struct pcs_kineto *k)
{
    size_t i = k->steps_n;

    while (i > 0 && !k->steps[i - 1].is_good)
        i--;
    if (i > 0)
        k->steps[i - 1].is_good = false;
}

static int analyse(struct pcs_kineto *k, const char *file, struct pcs_import *import)
{
    pcs_kineto_arrange(k);
    const char *problem = find_missing(k);
    if (!problem)
        problem = pcs_kineto_find_gradients(k);
    if (!problem)
        pcs_kineto_measure_steps(k);
    if (!problem && k->has_several_passes && k->kernels_n == 0)
        problem = "a step reduces gradients in several backward passes (gradient accumulation), "
                  "expected no_sync() in all but the last, or profiler.step() after each";
    return problem ? pcs_import_refuse(import, file, "%s", problem) : 0;
}

static void report_job(struct pcs_kineto *k, struct pcs_import *import)
{
    struct pcs_import_result *result = import->result;

    if (result->gradient_bytes == 0) { /* A later file may have shapes. */
        pcs_layers_destroy(result->layers);
        result->layers = pcs_kineto_buckets(k, &result->gradient_bytes);
    }
    result->sharding = k->sharding;
    result->has_sharded_optimizer |= k->has_sharded_optimizer;
    if (k->replica_ranks == k->replica_span && k->replica_ranks <= PCS_IMPORT_RANKS_MAX)
        result->replica_ranks = (int)k->replica_ranks;
    else if (k->has_model_parallelism)
        pcs_import_warn(
            import,
            "Several ranks form one replica (tensor parallelism or hybrid sharding), but the "
            "profiles do not show them as consecutive ranks. Describe the job with --layout.");
    if (k->has_several_passes)
        pcs_import_warn(import,
                        "The job reduces gradients, and waits, in every backward pass of a step "
                        "(gradient accumulation). The times are the sums over these passes.");
    if (k->untimed_steps > 0)
        pcs_import_warn(import,
                        "Steps whose times depend on kernels with a zero timestamp are left out.");
}

static int add_steps(struct pcs_kineto *k, const struct pcs_events_header *header, const char *file,
                     struct pcs_import *import)
{
    struct pcs_import_time time = {.file = file};
    const size_t before = import->times_n;
    char rank[PCS_LOG_NAME_SIZE];

    if (header->rank >= 0)
        snprintf(rank, sizeof rank, "%lld", (long long)header->rank);
    else
        pcs_log_rank_of_file(file, rank);
    if (!rank[0])
        return pcs_import_refuse(import, file,
                                 "the profile does not say its rank, expected a name with a "
                                 "number, such as rank0.json");
    if (analyse(k, file, import) < 0)
        return -1;
    time.rank = pcs_import_rank(import, rank);
    if (time.rank < 0)
        return -1;
    if (!header->is_whole)
        leave_out_last(k);
    for (size_t i = 1; i < k->steps_n; i++)
        add_step(k, &k->steps[i], time, import);
    if (import->times_n == before)
        return refuse_nothing(k, file, import);
    report_job(k, import);
    pcs_kineto_report_sites(k, import->times_n - before, &import->result->loop);
    if (header->ranks > import->result->job_ranks && header->ranks <= INT32_MAX)
        import->result->job_ranks = (int)header->ranks;
    fprintf(import->found, "%s: PyTorch profile of rank %s%s%s\n", file, rank,
            k->joined_steps > 0 ? "; steps without a reduction are joined to the next" : "",
            header->is_whole ? "" : "; its end is missing, its last step left out");
    return 0;
}

int pcs_kineto_read(struct pcs_import *import, const char *file, FILE *in)
{
    struct pcs_kineto k = {0};
    struct pcs_events_header header;
    int rc;

    pcs_events_read(in, take, &k, &header);
    if (!header.has_events)
        rc = pcs_import_refuse(import, file,
                               "JSON without traceEvents, expected a PyTorch profile, a Horovod "
                               "timeline or CSV");
    else
        rc = add_steps(&k, &header, file, import);
    free(k.launches);
    free(k.kernels);
    free(k.collectives);
    free(k.steps);
    free(k.optimizers);
    free(k.backwards);
    free(k.busy);
    free(k.calls);
    free(k.gloo);
    free(k.forwards);
    free(k.stalls);
    free(k.untimed);
    free(k.frames);
    free(k.sites);
    pcs_dictionary_fini(&k.functions);
    pcs_dictionary_fini(&k.site_names);
    return rc;
}
