/*
 * Decides which reductions of a profile carry gradients, and how the job is sharded.
 *
 * Metrics are small, or are reduced outside the backward pass. Activations (tensor and sequence
 * parallelism) are reduced in a process group of their own, which is also active in the forward
 * pass and which computation waits for. Hybrid sharding reduce-scatters the gradient in one group
 * and then allreduces the shards in another.
 */
#include <math.h>

#include "workloads/import/profiles/kineto.h"

/* A reduction below this share of the largest one is a metric or a statistic. */
#define SMALL_SHARE 1e-3
/* No gradient consists only of buckets as small as this. */
#define METRIC_ELEMENTS 4
#define GROUPS_MAX 32

#define ALTERNATING                                                                                \
    "reduce-scatters alternate with allreduces (hybrid sharding or sequence parallelism), but "    \
    "the profile names no process groups; expected "

/* The large reductions of one process group. */
struct usage {
    struct pcs_process_group group;
    size_t reductions, scatters, in_forward, blocking;
    double last_launch;
    bool has_activations;
};

struct usages {
    struct usage items[GROUPS_MAX];
    int n;
};

static void mark_large_reductions(struct pcs_kineto *k)
{
    double largest = 0;

    for (size_t i = 0; i < k->collectives_n; i++) {
        struct pcs_kineto_collective *c = &k->collectives[i];
        c->is_gradient =
            c->operation == PCS_KINETO_ALLREDUCE || c->operation == PCS_KINETO_REDUCE_SCATTER;
        largest = c->is_gradient ? fmax(largest, c->elements) : largest;
    }
    for (size_t i = 0; i < k->collectives_n; i++) {
        struct pcs_kineto_collective *c = &k->collectives[i];
        if (c->elements > 0 && (c->elements < SMALL_SHARE * largest || largest <= METRIC_ELEMENTS))
            c->is_gradient = false;
    }
}

static bool is_in_forward(const struct pcs_kineto *k, double launch)
{
    const struct pcs_kineto_step *step = pcs_kineto_step_at(k, launch);
    const size_t i = step ? PCS_KINETO_BELOW(k, backwards, start, step->start) : k->backwards_n;

    return step && i < k->backwards_n && launch < k->backwards[i].start &&
           k->backwards[i].start < step->end;
}

/* Without sizes, a metric is recognised by its position: outside the backward pass if gradients
 * are reduced inside it (DDP), and otherwise after the start of the optimizer. */
static void unmark_metrics(struct pcs_kineto *k, const struct pcs_kineto_step *step, bool has_hooks)
{
    double optimizer = INFINITY;

    for (size_t i = PCS_KINETO_BELOW(k, collectives, launch, step->start);
         i < k->collectives_n && k->collectives[i].launch < step->end; i++) {
        struct pcs_kineto_collective *c = &k->collectives[i];
        if (c->elements <= METRIC_ELEMENTS &&
            (has_hooks ? !pcs_kineto_is_in_backward(k, c->launch)
                       : c->launch > optimizer || is_in_forward(k, c->launch)))
            c->is_gradient = false;
        const size_t next = PCS_KINETO_BELOW(k, optimizers, start, c->launch);
        if (c->is_gradient && next < k->optimizers_n)
            optimizer = k->optimizers[next].start;
    }
}

static bool reduces_in_backward(const struct pcs_kineto *k)
{
    for (size_t i = 0; i < k->collectives_n; i++) {
        if (k->collectives[i].is_gradient && pcs_kineto_is_in_backward(k, k->collectives[i].launch))
            return true;
    }
    return false;
}

/* @return NULL if there are too many groups */
static struct usage *usage_of(struct usages *usages, const struct pcs_process_group *group)
{
    for (int i = 0; i < usages->n; i++) {
        if (usages->items[i].group.id == group->id)
            return &usages->items[i];
    }
    if (usages->n == GROUPS_MAX)
        return NULL;
    usages->items[usages->n] = (struct usage){.group = *group};
    return &usages->items[usages->n++];
}

static bool count_usage(const struct pcs_kineto *k, struct usages *usages)
{
    for (size_t i = 0; i < k->collectives_n; i++) {
        const struct pcs_kineto_collective *c = &k->collectives[i];
        if (!c->is_gradient || !pcs_kineto_step_at(k, c->launch))
            continue;
        struct usage *usage = usage_of(usages, &c->group);
        if (!usage)
            return false;
        usage->reductions++;
        usage->scatters += c->operation == PCS_KINETO_REDUCE_SCATTER;
        usage->in_forward += is_in_forward(k, c->launch);
        usage->blocking += pcs_kineto_idle(k, c->start, c->end) > 0.9 * (c->end - c->start);
        usage->last_launch = c->launch;
    }
    return true;
}

static void find_activations(const struct pcs_kineto *k, struct usages *usages)
{
    double last_launch = -INFINITY;

    for (int i = 0; i < usages->n; i++)
        last_launch = fmax(last_launch, usages->items[i].last_launch);
    for (int i = 0; i < usages->n; i++) {
        struct usage *usage = &usages->items[i];
        if (usages->n == 1) /* DDP's own group may also reduce statistics in the forward pass */
            usage->has_activations = k->forwards_n == 0 && usage->in_forward > k->steps_n &&
                                     3 * usage->in_forward > usage->reductions;
        else if (k->backwards_n > 0 && usage->in_forward > 0)
            usage->has_activations = usage->in_forward >= k->steps_n;
        else
            usage->has_activations = usage->last_launch < last_launch &&
                                     usage->reductions > k->steps_n &&
                                     4 * usage->blocking > 3 * usage->reductions;
    }
}

/* @return the group with gradients of this kind that has the most reductions, or NULL */
static const struct usage *find_main_group(const struct usages *usages, bool is_scattered)
{
    const struct usage *best = NULL;

    for (const struct usage *usage = usages->items; usage < usages->items + usages->n; usage++) {
        if (!usage->has_activations && (usage->scatters > 0) == is_scattered &&
            (!best || usage->reductions > best->reductions))
            best = usage;
    }
    return best;
}

/* Add a group that lies inside a replica. */
static void extend_replica(struct pcs_kineto *k, const struct pcs_process_group *group)
{
    k->has_model_parallelism = true;
    k->replica_ranks *= fmax(group->size, 1);
    k->replica_span = fmax(k->replica_span, group->size * group->stride);
}

static const char *mark_gradients(struct pcs_kineto *k, const struct usage *scattered,
                                  const struct usage *summed)
{
    const struct usage *first = scattered ? scattered : summed;

    for (size_t i = 0; i < k->collectives_n; i++) {
        struct pcs_kineto_collective *c = &k->collectives[i];
        const struct usage *usage = c->operation == PCS_KINETO_ALLREDUCE ? summed : scattered;
        c->is_gradient = c->is_gradient && usage && c->group.id == usage->group.id &&
                         !is_in_forward(k, c->launch);
        c->is_bucket = c->is_gradient && usage == first;
        if (c->is_gradient && c->is_in_graph)
            return "the gradients are reduced inside a CUDA graph, whose kernels share one launch; "
                   "expected a profile taken without CUDA graphs";
    }
    return NULL;
}

const char *pcs_kineto_find_gradients(struct pcs_kineto *k)
{
    struct usages usages = {};

    mark_large_reductions(k);
    const bool has_hooks = reduces_in_backward(k);
    for (size_t i = 0; i < k->steps_n; i++)
        unmark_metrics(k, &k->steps[i], has_hooks);
    if (!count_usage(k, &usages))
        return "large reductions in more than 32 process groups; expected fewer groups";
    find_activations(k, &usages);

    const struct usage *scattered = find_main_group(&usages, true);
    const struct usage *summed = find_main_group(&usages, false);
    if (usages.n > 0 && !scattered && !summed)
        return "only activations are reduced (tensor or sequence parallelism); expected a job "
               "that also reduces gradients between replicas";
    if (scattered && scattered->group.id == 0 &&
        2 * scattered->reductions > 3 * scattered->scatters)
        return k->is_gloo ? ALTERNATING "a recording by pcoll_torch.record(), since gloo names none"
                          : ALTERNATING "a profile of a newer PyTorch";
    if (scattered && summed && 2 * summed->reductions < scattered->scatters &&
        summed->reductions <= k->steps_n)
        summed = NULL; /* one allreduce per step, such as that of tied embeddings */
    k->replica_ranks = 1;
    for (int i = 0; i < usages.n; i++) {
        if (usages.items[i].has_activations)
            extend_replica(k, &usages.items[i].group);
    }
    if (scattered && summed)
        extend_replica(k, &scattered->group);
    if (summed || scattered)
        k->between_replicas = summed ? summed->group : scattered->group;
    if (scattered)
        k->sharding = summed ? PCS_SHARDING_HYBRID : PCS_SHARDING_FULL;
    return mark_gradients(k, scattered, summed);
}
