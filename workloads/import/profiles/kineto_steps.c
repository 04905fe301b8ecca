/*
 * Finds when each step of a profile has its gradients ready and reduced (R and E in internal.h),
 * and where computation stalls for a reduction in between.
 */
#include <math.h>

#include "workloads/import/profiles/kineto.h"

/* Shorter gaps between kernels are launch latency. */
#define STALL_MIN_US 200.0
/* A slow host leaves gaps up to this length while a reduction overlaps computation. */
#define HOST_GAP_US 2000.0
/* After a stall, computation resumes within this share of the gap. */
#define RESUME_SHARE 0.1

/* With gradient accumulation, only the backward pass after the last forward pass overlaps. */
static double find_backward_start(const struct pcs_kineto *k, const struct pcs_kineto_step *step,
                                  double first_launch)
{
    const size_t forwards = PCS_KINETO_BELOW(k, forwards, start, first_launch);
    const double from =
        fmax(step->start, forwards > 0 ? k->forwards[forwards - 1].start : -INFINITY);
    const size_t i = PCS_KINETO_BELOW(k, backwards, start, from);

    if (i == k->backwards_n || k->backwards[i].start >= step->last_launch)
        return NAN;
    if (k->kernels_n == 0)
        return k->backwards[i].start;
    const size_t kernel = PCS_KINETO_BELOW(k, kernels, launch, k->backwards[i].start);
    return kernel < k->kernels_n ? k->kernels[kernel].start : NAN;
}

/* @return whether the step reduces gradients */
static bool find_ends(struct pcs_kineto *k, struct pcs_kineto_step *step)
{
    double first_launch = INFINITY, last_bucket = -INFINITY;

    step->done = -INFINITY;
    step->is_good = (double)step->found >= PCS_KINETO_COMPLETE * (double)step->launched;
    for (size_t i = PCS_KINETO_BELOW(k, collectives, launch, step->start);
         i < k->collectives_n && k->collectives[i].launch < step->end; i++) {
        const struct pcs_kineto_collective *c = &k->collectives[i];
        step->has_untimed |= c->end == 0;
        if (!c->is_gradient)
            continue;
        step->is_good &= c->end != 0;
        first_launch = fmin(first_launch, c->launch);
        last_bucket = c->is_bucket ? c->launch : last_bucket;
        step->buckets++;
        step->elements += c->elements > 0 ? c->elements : NAN;
        step->last_launch = c->launch;
        step->done = fmax(step->done, c->end);
    }
    if (isinf(last_bucket))
        return false;
    step->ready = pcs_kineto_ready(k, last_bucket);
    step->backward = find_backward_start(k, step, first_launch);
    k->has_several_passes |= PCS_KINETO_BELOW(k, forwards, start, first_launch) <
                             PCS_KINETO_BELOW(k, forwards, start, last_bucket);
    return true;
}

/* If two steps reduce different gradients, the file has lost reductions. */
static bool reduce_the_same(const struct pcs_kineto_step *a, const struct pcs_kineto_step *b)
{
    if (isnan(a->elements) || isnan(b->elements))
        return a->buckets == b->buckets;
    return fabs(a->elements - b->elements) <= 0.01 * a->elements;
}

/* Profiler steps without a reduction are micro-batches (no_sync) of the next step that has one. */
static void join_steps(struct pcs_kineto *k)
{
    bool is_continuous = false, has_untimed = false;
    double previous = NAN;
    size_t kept = 0;

    for (size_t i = 0; i < k->steps_n; i++) {
        struct pcs_kineto_step step = k->steps[i];
        const bool reduces = find_ends(k, &step);
        is_continuous &= step.number == previous + 1;
        has_untimed |= step.has_untimed;
        previous = step.number;
        k->untimed_steps += step.has_untimed;
        k->launched += step.launched;
        k->found += step.found;
        if (!reduces) {
            is_continuous &= step.found == step.launched; /* otherwise its reduction may be lost */
            k->joined_steps += kept > 0 && i + 1 < k->steps_n;
            continue;
        }
        step.has_time = is_continuous && step.is_good && !has_untimed &&
                        reduce_the_same(&step, &k->steps[kept - 1]);
        k->steps[kept++] = step;
        is_continuous = step.is_good;
        has_untimed = false;
    }
    k->steps_n = kept;
}

/* On a GPU, a stall is a gap between kernels that ends together with a reduction. */
static struct pcs_kineto_span find_device_stall(const struct pcs_kineto *k, size_t i)
{
    const struct pcs_kineto_collective *c = &k->collectives[i];
    const size_t next = PCS_KINETO_BELOW(k, busy, start, c->end - 1);
    struct pcs_kineto_span stall = {c->start, c->end};

    if (next == 0 || next == k->busy_n)
        return (struct pcs_kineto_span){};
    const double from = k->busy[next - 1].end, to = k->busy[next].start;
    if (to - from < (from <= c->start ? STALL_MIN_US : HOST_GAP_US) ||
        to - c->end > RESUME_SHARE * (to - from))
        return (struct pcs_kineto_span){};
    while (i-- > 0 && k->collectives[i].is_gradient && k->collectives[i].end > from) {
        stall.start = fmin(stall.start, k->collectives[i].start);
        if (k->collectives[i].stalls)
            break;
    }
    stall.start = fmax(stall.start, from);
    return stall;
}

/* On a CPU, a call outside the backward pass has blocked if it ends before the next call. */
static struct pcs_kineto_span find_host_stall(const struct pcs_kineto *k, size_t i)
{
    const struct pcs_kineto_collective *c = &k->collectives[i];

    if (k->backwards_n == 0 || pcs_kineto_is_in_backward(k, c->launch) ||
        i + 1 == k->collectives_n || c[1].launch < c->end - STALL_MIN_US)
        return (struct pcs_kineto_span){};
    return (struct pcs_kineto_span){c->launch, c->end};
}

static void find_stalls(struct pcs_kineto *k)
{
    for (size_t i = 0; i < k->collectives_n; i++) {
        if (!k->collectives[i].is_gradient)
            continue;
        struct pcs_kineto_span stall =
            k->kernels_n > 0 ? find_device_stall(k, i) : find_host_stall(k, i);
        struct pcs_kineto_busy last = {-INFINITY, -INFINITY, 0};
        k->collectives[i].stalls = stall.end > stall.start;
        if (k->stalls_n > 0) {
            last = k->stalls[k->stalls_n - 1];
            last.before += last.end - last.start;
        }
        stall.start = fmax(stall.start, last.end);
        if (k->collectives[i].stalls && stall.end > stall.start)
            PCS_KINETO_ADD(k, stalls,
                           (struct pcs_kineto_busy){stall.start, stall.end, last.before});
    }
}

void pcs_kineto_measure_steps(struct pcs_kineto *k)
{
    join_steps(k);
    find_stalls(k);
}
