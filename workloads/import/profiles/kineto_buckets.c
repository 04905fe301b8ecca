/*
 * The buckets of a gradient, and when they are ready.
 */
#include <math.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/profiles/kineto.h"

/* Put the collectives on gradients of a step into @p found. @return how many there are */
static size_t find_gradients(const struct pcs_kineto *k, const struct pcs_kineto_step *step,
                             const struct pcs_kineto_collective **found)
{
    size_t n = 0;

    for (size_t i = PCS_KINETO_BELOW(k, collectives, launch, step->start);
         i < k->collectives_n && k->collectives[i].launch <= step->last_launch; i++) {
        if (k->collectives[i].is_bucket)
            found[n++] = &k->collectives[i];
    }
    return n;
}

/* @return how many of a step's @p n reductions belong to one backward pass. With gradient
 * accumulation the same sizes repeat, and computation waits at the end of each pass. */
static size_t count_per_pass(const struct pcs_kineto_collective **buckets, size_t n)
{
    for (size_t period = 2; 2 * period <= n && !buckets[0]->stalls; period++) {
        size_t i = period;
        while (n % period == 0 && i < n && buckets[i]->elements == buckets[i - period]->elements &&
               (i % period != 0 || buckets[i - 1]->stalls ||
                (buckets[i - 1][1].stalls && !buckets[i - 1][1].is_bucket)))
            i++;
        if (i == n)
            return period;
    }
    return n;
}

/* Buckets without a data type have that of the bucket before them, or else float32.
 * @return 0 if a size is not known */
static uint64_t count_bytes(const struct pcs_kineto_collective **buckets, size_t n)
{
    uint64_t bytes = 0, element_bytes = sizeof(float);

    for (size_t i = 0; i < n; i++) {
        if (buckets[i]->elements < 1)
            return 0;
        if (buckets[i]->element_bytes > 0)
            element_bytes = (uint64_t)buckets[i]->element_bytes;
        bytes += (uint64_t)buckets[i]->elements * element_bytes;
    }
    return bytes;
}

double pcs_kineto_backward(const struct pcs_kineto *k, const struct pcs_kineto_step *step,
                             double at)
{
    return at > step->backward ? at - step->backward - pcs_kineto_stalled(k, step->backward, at)
                               : 0;
}

/* Add up when the buckets of a step are ready, as parts of the backward pass. @return whether it
 * has as many as there are, of the same sizes */
static bool add_ready(const struct pcs_kineto *k, const struct pcs_kineto_step *step, size_t n,
                      const struct pcs_kineto_collective **buckets,
                      const struct pcs_kineto_collective **found, double *ready)
{
    const double backward = pcs_kineto_backward(k, step, step->ready);

    if (!step->is_good || !(backward > 0) || find_gradients(k, step, found) != n)
        return false;
    for (size_t i = 0; i < n; i++) {
        if (found[i]->elements != buckets[i]->elements)
            return false;
    }
    for (size_t i = 0; i < n; i++)
        ready[i] += pcs_kineto_backward(k, step, pcs_kineto_ready(k, found[i]->launch)) / backward;
    return true;
}

/* In the order of the forward pass, the other way round. */
static struct pcs_layers *make_layers(size_t n, const struct pcs_kineto_collective **buckets,
                                      bool has_sizes, const double *ready, size_t steps)
{
    if (!has_sizes && steps == 0)
        return NULL;
    struct pcs_layers *layers = PCS_NEW(struct pcs_layers, 1);

    for (size_t i = n; i-- > 0;) {
        const double part = i + 1 == n ? 1 : round(1e4 * ready[i] / (double)steps) / 1e4;
        pcs_layers_add(layers, has_sizes ? (uint64_t)buckets[i]->elements : 1);
        if (steps > 0)
            pcs_layers_add_ready(layers, part);
    }
    return layers;
}

struct pcs_layers *pcs_kineto_buckets(struct pcs_kineto *k, uint64_t *bytes)
{
    [[gnu::cleanup(pcs_free)]] const struct pcs_kineto_collective **buckets =
        PCS_NEW(const struct pcs_kineto_collective *, 2 * k->collectives_n);
    [[gnu::cleanup(pcs_free)]] double *ready = PCS_NEW(double, k->collectives_n);
    size_t n = 0, steps = 0;

    for (size_t i = 0; i < k->steps_n; i++) {
        if (k->steps[i].is_good)
            n = find_gradients(k, &k->steps[i], buckets);
    }
    const size_t per_pass = count_per_pass(buckets, n);
    k->has_several_passes |= per_pass < n;
    n = per_pass;
    for (size_t i = 0; i < k->steps_n; i++)
        steps += add_ready(k, &k->steps[i], n, buckets, buckets + n, ready);
    *bytes = count_bytes(buckets, n);
    return make_layers(n, buckets, *bytes > 0, ready, steps);
}
