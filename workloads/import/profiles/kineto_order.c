/*
 * Launches and kernels of a profile put together, in order.
 */
#define _GNU_SOURCE /* qsort_r */
#include <math.h>
#include <stdlib.h>

#include "workloads/import/profiles/kineto.h"

static int compare(const void *a, const void *b, void *member)
{
    const double x = *(const double *)((const char *)a + *(size_t *)member);
    const double y = *(const double *)((const char *)b + *(size_t *)member);

    return (x > y) - (x < y);
}

static void sort(void *items, size_t n, size_t size, size_t member)
{
    if (n > 1)
        qsort_r(items, n, size, compare, &member);
}

#define SORT(k, items, member)                                                                     \
    sort((k)->items, (k)->items##_n, sizeof *(k)->items, offsetof(__typeof__(*(k)->items), member))

/* @return the launch of the work with this correlation; one at its own start if it is missing */
static struct pcs_kineto_launch find_launch(struct pcs_kineto *k, double correlation, double start)
{
    const size_t i = PCS_KINETO_BELOW(k, launches, correlation, correlation);

    if (i == k->launches_n || k->launches[i].correlation > correlation)
        return (struct pcs_kineto_launch){.at = start};
    k->launches[i].has_kernel = true;
    return k->launches[i];
}

static void find_busy(struct pcs_kineto *k)
{
    double sum = 0;

    SORT(k, kernels, start);
    for (size_t i = 0; i < k->kernels_n; i++) {
        const struct pcs_kineto_kernel *kernel = &k->kernels[i];
        struct pcs_kineto_busy *last = k->busy_n > 0 ? &k->busy[k->busy_n - 1] : NULL;
        if (last && kernel->start <= last->end) {
            last->end = fmax(last->end, kernel->end);
            continue;
        }
        sum += last ? last->end - last->start : 0;
        PCS_KINETO_ADD(k, busy, (struct pcs_kineto_busy){kernel->start, kernel->end, sum});
    }
}

/* Steps end with the optimizer where nobody called profiler.step(). */
static void find_steps(struct pcs_kineto *k)
{
    SORT(k, optimizers, start);
    for (size_t i = 0; k->steps_n == i && i < k->optimizers_n; i++) {
        struct pcs_kineto_step step = k->optimizers[i];
        step.start = i > 0 ? k->optimizers[i - 1].end : -INFINITY;
        step.number = (double)i;
        PCS_KINETO_ADD(k, steps, step);
    }
    SORT(k, steps, start);
    for (size_t i = 1; i < k->steps_n; i++)
        k->steps[i - 1].end = fmin(k->steps[i - 1].end, k->steps[i].start);
}

struct pcs_kineto_step *pcs_kineto_step_at(const struct pcs_kineto *k, double at)
{
    const size_t n = PCS_KINETO_BELOW(k, steps, start, nextafter(at, INFINITY));

    return n > 0 && at < k->steps[n - 1].end ? &k->steps[n - 1] : NULL;
}

bool pcs_kineto_is_in_backward(const struct pcs_kineto *k, double at)
{
    const size_t n = PCS_KINETO_BELOW(k, backwards, start, nextafter(at, INFINITY));

    return n > 0 && at <= k->backwards[n - 1].end;
}

static void arrange_collectives(struct pcs_kineto *k)
{
    for (size_t i = 0; i < k->collectives_n; i++) {
        struct pcs_kineto_collective *c = &k->collectives[i];
        const struct pcs_kineto_launch launch = find_launch(k, c->launch, c->start);
        c->launch = launch.at;
        c->is_in_graph = launch.is_graph;
    }
    SORT(k, calls, start);
    SORT(k, gloo, start);
    pcs_kineto_complete_from_calls(k);
    if (k->collectives_n == 0 && !k->calls_nccl)
        pcs_kineto_use_gloo(k);
    SORT(k, collectives, launch);
}

/* Count the kernels that steps have launched, and those of them that are there. */
static void count_kernels(struct pcs_kineto *k)
{
    for (size_t i = 0; i < k->untimed_n; i++) {
        struct pcs_kineto_step *step = pcs_kineto_step_at(k, find_launch(k, k->untimed[i], NAN).at);
        if (step)
            step->has_untimed = true;
    }
    for (size_t i = 0; i < k->launches_n; i++) {
        const struct pcs_kineto_launch *launch = &k->launches[i];
        struct pcs_kineto_step *step = pcs_kineto_step_at(k, launch->at);
        if (launch->is_kernel && step) {
            step->launched++;
            step->found += launch->has_kernel;
        }
    }
}

void pcs_kineto_arrange(struct pcs_kineto *k)
{
    double latest = -INFINITY;

    find_steps(k);
    find_busy(k);
    SORT(k, launches, correlation);
    for (size_t i = 0; i < k->kernels_n; i++)
        k->kernels[i].launch = find_launch(k, k->kernels[i].launch, k->kernels[i].start).at;
    arrange_collectives(k);
    count_kernels(k);
    SORT(k, kernels, launch);
    for (size_t i = 0; i < k->kernels_n; i++)
        k->kernels[i].end = latest = fmax(latest, k->kernels[i].end);
    SORT(k, frames, start);
    SORT(k, forwards, start);
    SORT(k, backwards, start);
    for (size_t i = 1; i < k->backwards_n; i++) /* autograd functions can be nested */
        k->backwards[i].end = fmax(k->backwards[i].end, k->backwards[i - 1].end);
}

double pcs_kineto_ready(const struct pcs_kineto *k, double launch)
{
    const size_t n = PCS_KINETO_BELOW(k, kernels, launch, launch);

    return fmax(n > 0 ? k->kernels[n - 1].end : -INFINITY, k->is_gloo ? launch : -INFINITY);
}
