/*
 * Identifies the collectives of a profile by their metadata.
 *
 * A kernel's name is only the last resort: on AMD GPUs, and in some versions of NCCL, all
 * collectives run in kernels of the same name. Newer profiles describe the collective in the
 * kernel's arguments, and older ones in the host call that encloses the launch.
 */
#include <ctype.h>
#include <math.h>
#include <stdcountof.h>
#include <string.h>

#include "workloads/import/profiles/kineto.h"

/* At most these calls enclose a launch: c10d::allreduce_, record_param_comms, nccl:all_reduce. */
#define NESTED_CALLS 3

static void keep_letters(const char *name, char letters[PCS_JSON_TEXT_MAX + 1])
{
    size_t n = 0;

    for (; *name && n < PCS_JSON_TEXT_MAX; name++) {
        if (isalpha((unsigned char)*name))
            letters[n++] = (char)tolower((unsigned char)*name);
    }
    letters[n] = '\0';
}

/* @return the function of torch.distributed */
static const char *name_operation(const char *letters)
{
    static const char *const names[][2] = {
        {"barrier", "barrier"},      {"reducescatter", "reduce_scatter"},
        {"allreduce", "all_reduce"}, {"allgather", "all_gather"},
        {"alltoall", "all_to_all"},  {"broadcast", "broadcast"},
        {"gather", "gather"},        {"scatter", "scatter"},
        {"reduce", "reduce"}};

    for (size_t i = 0; i < countof(names); i++)
        if (strstr(letters, names[i][0]))
            return names[i][1];
    return "an unnamed operation";
}

static enum pcs_kineto_operation read_operation(const char *letters)
{
    if (strstr(letters, "reducescatter"))
        return PCS_KINETO_REDUCE_SCATTER;
    if (strstr(letters, "allreduce") && !strstr(letters, "barrier"))
        return PCS_KINETO_ALLREDUCE;
    if (!*letters || strstr(letters, "generic") || strstr(letters, "sendrecv") ||
        strstr(letters, "paramcomms"))
        return PCS_KINETO_UNKNOWN;
    return strstr(letters, "send") || strstr(letters, "recv") ? PCS_KINETO_POINT_TO_POINT
                                                              : PCS_KINETO_OTHER;
}

struct pcs_kineto_collective pcs_kineto_describe(const struct pcs_event *event)
{
    char letters[PCS_JSON_TEXT_MAX + 1];

    keep_letters(event->collective[0] ? event->collective : event->name, letters);
    return (struct pcs_kineto_collective){
        .launch = event->correlation,
        .start = event->start_us,
        .end = event->start_us + event->length_us,
        .operation = read_operation(letters),
        .name = name_operation(letters),
        .is_named = event->collective[0] != '\0',
        .elements = event->elements > 0 ? event->elements : event->shape_elements,
        .element_bytes = event->element_bytes,
        .group = event->group,
    };
}

static void complete(struct pcs_kineto_collective *collective,
                     const struct pcs_kineto_collective *call)
{
    if (!collective->is_named && call->operation != PCS_KINETO_UNKNOWN) {
        collective->operation = call->operation;
        collective->name = call->name;
        collective->is_named = true;
    }
    if (collective->elements == 0)
        collective->elements = call->elements;
    if (collective->element_bytes == 0)
        collective->element_bytes = call->element_bytes;
    if (collective->group.id == 0)
        collective->group = call->group;
}

void pcs_kineto_complete_from_calls(struct pcs_kineto *k)
{
    for (size_t i = 0; i < k->collectives_n; i++) {
        struct pcs_kineto_collective *collective = &k->collectives[i];
        const size_t n = PCS_KINETO_BELOW(k, calls, start, nextafter(collective->launch, INFINITY));
        for (size_t back = 1; back <= NESTED_CALLS && back <= n; back++) {
            if (collective->launch <= k->calls[n - back].end)
                complete(collective, &k->calls[n - back]);
        }
    }
}

static void pair(struct pcs_kineto_collective *work, const struct pcs_kineto_collective *call)
{
    work->launch = call->start;
    /* The first tensor of a call for a reduce-scatter is only the rank's shard. */
    if (call->elements > 0 && call->operation == work->operation)
        work->elements = call->elements;
    work->operation = call->operation;
    work->name = call->name;
}

/* Gloo's worker threads start the operations of one kind in the order of the calls. */
static void pair_with_calls(struct pcs_kineto *k, enum pcs_kineto_operation operation,
                            bool runs_scatters)
{
    const struct pcs_kineto_collective *scatter = NULL; /* if it was paired last */
    size_t next = 0;

    for (size_t i = 0; i < k->gloo_n; i++) {
        struct pcs_kineto_collective *work = &k->gloo[i];
        if (work->operation != operation)
            continue;
        /* An unpaired call of an earlier step has lost its event. */
        const struct pcs_kineto_step *step = pcs_kineto_step_at(k, work->start);
        for (; next < k->calls_n; next++) {
            const struct pcs_kineto_collective *call = &k->calls[next];
            if ((call->operation == operation ||
                 (runs_scatters && call->operation == PCS_KINETO_REDUCE_SCATTER)) &&
                !call->is_named && !(step && call->start < step->start))
                break;
        }
        if (next < k->calls_n && k->calls[next].start <= work->start) {
            const struct pcs_kineto_collective *call = &k->calls[next++];
            scatter = call->operation != operation ? call : NULL;
            pair(work, call);
        } else if (scatter && step && scatter->start >= step->start) {
            pair(work, scatter);
        }
    }
}

void pcs_kineto_use_gloo(struct pcs_kineto *k)
{
    /* Gloo runs a reduce-scatter as one or several allreduces, unless the profile has any. */
    bool has_scatters = false;

    for (size_t i = 0; i < k->gloo_n; i++) {
        k->gloo[i].launch = k->gloo[i].start;
        has_scatters |= k->gloo[i].operation == PCS_KINETO_REDUCE_SCATTER;
    }
    pair_with_calls(k, PCS_KINETO_REDUCE_SCATTER, false);
    pair_with_calls(k, PCS_KINETO_ALLREDUCE, !has_scatters);
    k->is_gloo = true;
    k->collectives = k->gloo;
    k->collectives_n = k->gloo_n;
    k->gloo = NULL;
    k->gloo_n = 0;
}
