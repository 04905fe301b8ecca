/*
 * Identifies the collectives of a profile by their metadata.
 *
 * A kernel's name is only the last resort: on AMD GPUs, and in some versions of NCCL, all
 * collectives run in kernels of the same name. Newer profiles describe the collective in the
 * kernel's arguments, and older ones in the host call that encloses the launch.
 */
#include <ctype.h>
#include <math.h>
#include <string.h>

#include "workloads/import/kineto.h"

/* At most these calls enclose a launch: c10d::allreduce_, record_param_comms, nccl:all_reduce. */
#define NESTED_CALLS 3

static enum pcs_kineto_operation read_operation(const char *name)
{
    char letters[PCS_JSON_TEXT_MAX + 1];
    size_t n = 0;

    for (; *name && n + 1 < sizeof letters; name++) {
        if (isalpha((unsigned char)*name))
            letters[n++] = (char)tolower((unsigned char)*name);
    }
    letters[n] = '\0';
    if (strstr(letters, "reducescatter"))
        return PCS_KINETO_REDUCE_SCATTER;
    if (strstr(letters, "allreduce") && !strstr(letters, "barrier"))
        return PCS_KINETO_ALLREDUCE;
    if (n == 0 || strstr(letters, "generic") || strstr(letters, "sendrecv") ||
        strstr(letters, "paramcomms"))
        return PCS_KINETO_UNKNOWN;
    return strstr(letters, "send") || strstr(letters, "recv") ? PCS_KINETO_POINT_TO_POINT
                                                              : PCS_KINETO_OTHER;
}

struct pcs_kineto_collective pcs_kineto_describe(const struct pcs_event *event)
{
    struct pcs_kineto_collective collective = {
        .launch = event->correlation,
        .start = event->start_us,
        .end = event->start_us + event->length_us,
        .operation = read_operation(event->collective[0] ? event->collective : event->name),
        .is_named = event->collective[0] != '\0',
        .elements = event->elements > 0 ? event->elements : event->shape_elements,
        .element_bytes = event->element_bytes,
        .group = event->group,
    };

    return collective;
}

static void complete(struct pcs_kineto_collective *collective,
                     const struct pcs_kineto_collective *call)
{
    if (!collective->is_named && call->operation != PCS_KINETO_UNKNOWN) {
        collective->operation = call->operation;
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

/* Gloo's worker threads start the operations of one kind in the order of the calls. */
static void pair_with_calls(struct pcs_kineto *k, enum pcs_kineto_operation operation)
{
    size_t next = 0;

    for (size_t i = 0; i < k->gloo_n; i++) {
        struct pcs_kineto_collective *work = &k->gloo[i];
        if (work->operation != operation)
            continue;
        /* An unpaired call of an earlier step has lost its event. */
        const struct pcs_kineto_step *step = pcs_kineto_step_at(k, work->start);
        while (next < k->calls_n &&
               (k->calls[next].operation != operation || k->calls[next].is_named ||
                (step && k->calls[next].start < step->start)))
            next++;
        if (next == k->calls_n || k->calls[next].start > work->start)
            continue;
        const struct pcs_kineto_collective *call = &k->calls[next++];
        work->launch = call->start;
        if (call->elements > 0)
            work->elements = call->elements;
    }
}

bool pcs_kineto_use_gloo(struct pcs_kineto *k)
{
    for (size_t i = 0; i < k->gloo_n; i++)
        k->gloo[i].launch = k->gloo[i].start;
    pair_with_calls(k, PCS_KINETO_ALLREDUCE);
    pair_with_calls(k, PCS_KINETO_REDUCE_SCATTER);
    k->is_gloo = true;
    for (size_t i = 0; i < k->gloo_n; i++) {
        if (!PCS_KINETO_ADD(k, collectives, k->gloo[i]))
            return false;
    }
    return true;
}
