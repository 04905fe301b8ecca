/*
 * Names the collectives of a profile that join the replicas besides the sum of the gradients: by
 * the user's function if the profile has stacks, and otherwise by their position in the step.
 */
#include <math.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/profiles/kineto.h"

#define NAME_SIZE (PCS_JSON_TEXT_MAX + 64)

/* The profiler writes "train.py(41): step", and shortens the paths of installed packages. */
static bool is_users_function(const char *name)
{
    static const char *const others[] = {"torch/", "<", "contextlib.py", "nn.Module"};

    for (size_t i = 0; i < countof(others); i++)
        if (strncmp(name, others[i], strlen(others[i])) == 0)
            return false;
    return strstr(name, "): ") && !strstr(name, "-packages/torch/");
}

bool pcs_kineto_take_frame(struct pcs_kineto *k, const struct pcs_event *event)
{
    if (!is_users_function(event->name))
        return true;
    const struct pcs_kineto_frame frame = {event->start_us, event->start_us + event->length_us,
                                           event->thread,
                                           pcs_dictionary_add_text(&k->functions, event->name)};
    return PCS_KINETO_ADD(k, frames, frame);
}

static bool has_rank(const struct pcs_process_group *group, double rank)
{
    const double place = (rank - group->first) / group->stride;

    return place >= 0 && place < group->size && place <= floor(place);
}

bool pcs_kineto_joins_replicas(const struct pcs_kineto *k, const struct pcs_kineto_collective *c)
{
    const struct pcs_process_group *between = &k->between_replicas, *group = &c->group;
    int shared = 0;

    if (group->size == 1)
        return false;
    if (group->id == between->id)
        return true;
    if (!(group->stride > 0 && between->stride > 0))
        return !k->has_model_parallelism || group->size > k->replica_ranks;
    for (int i = 0; i < between->size && i < PCS_IMPORT_RANKS_MAX && shared < 2; i++)
        shared += has_rank(group, between->first + i * between->stride);
    return shared >= 2;
}

/* @return the innermost of the user's functions that the loop is in at this host time, or NULL */
static const char *find_function(const struct pcs_kineto *k, double at)
{
    for (size_t i = PCS_KINETO_BELOW(k, frames, start, at); i-- > 0;)
        if (k->frames[i].end >= at && k->frames[i].thread == k->loop_thread)
            return pcs_dictionary_key(&k->functions, k->frames[i].function);
    return NULL;
}

static const char *find_position(const struct pcs_kineto *k, const struct pcs_kineto_step *step,
                                 double at)
{
    const size_t forwards = PCS_KINETO_BELOW(k, forwards, start, at);

    if (pcs_kineto_is_in_backward(k, at))
        return "in the backward pass";
    if (forwards > 0 && at <= k->forwards[forwards - 1].end)
        return "in DDP's forward pass";
    return at < step[-1].end ? "after the backward pass" : "before the backward pass";
}

void pcs_kineto_count_site(struct pcs_kineto *k, const struct pcs_kineto_collective *c,
                           const struct pcs_kineto_step *step)
{
    const char *function = find_function(k, c->launch);
    char name[NAME_SIZE];

    snprintf(name, sizeof name, "%s %s%s%s", c->name, find_position(k, step, c->launch),
             function ? ", from " : "", function ? function : "");
    const int number = pcs_dictionary_add_text(&k->site_names, name);
    if ((size_t)number == k->sites_n)
        *PCS_PUSH(k->sites, k->sites_n) = (struct pcs_kineto_site){1, step->number};
    k->sites[number].steps += step->number > k->sites[number].last_step;
    k->sites[number].last_step = step->number;
}

void pcs_kineto_report_sites(const struct pcs_kineto *k, size_t steps,
                             struct pcs_loop_collectives *loop)
{
    if (loop->sites_n > 0)
        return;
    loop->counted_steps = (uint32_t)steps;
    for (size_t i = 0; i < k->sites_n; i++)
        pcs_loop_add_site(loop, pcs_dictionary_key(&k->site_names, (int)i), k->sites[i].steps);
}
