/*
 * Collectives that computing waits for inside a step, such as an all-to-all: part of the own time,
 * but for the wait for ranks that come later. Those that join the replicas are named by the user's
 * function if the profile has stacks, and otherwise by their position in the step.
 */
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"
#include "workloads/import/profiles/kineto.h"

#define NAME_SIZE (PCS_JSON_TEXT_MAX + 64)
/* Warn if more than this share of the times may be waiting that cannot be subtracted. */
#define UNMATCHED_SHARE 0.05

/* The profiler writes "train.py(41): step", and shortens the paths of installed packages. */
static bool is_users_function(const char *name)
{
    static const char *const others[] = {"torch/", "<", "contextlib.py", "nn.Module"};

    for (size_t i = 0; i < countof(others); i++)
        if (pcs_starts_with(name, others[i]))
            return false;
    return strstr(name, "): ") && !strstr(name, "-packages/torch/");
}

void pcs_kineto_take_frame(struct pcs_kineto *k, const struct pcs_event *event)
{
    if (!is_users_function(event->name))
        return;
    const struct pcs_kineto_frame frame = {event->start_us, event->start_us + event->length_us,
                                           event->thread,
                                           pcs_dictionary_add_text(&k->functions, event->name)};
    PCS_KINETO_ADD(k, frames, frame);
}

static bool has_rank(const struct pcs_process_group *group, double rank)
{
    const double place = (rank - group->first) / group->stride;

    return place >= 0 && place < group->size && place <= floor(place);
}

/* @return whether a collective has ranks of more than one replica */
static bool joins_replicas(const struct pcs_kineto *k, const struct pcs_kineto_collective *c)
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

static void count_site(struct pcs_kineto *k, const struct pcs_kineto_collective *c,
                       const struct pcs_kineto_step *step)
{
    const char *function = find_function(k, c->launch);
    char name[NAME_SIZE];

    snprintf(name, sizeof name, "%s %s%s%s", c->name, find_position(k, step, c->launch),
             function ? ", from " : "", function ? function : "");
    int known = k->site_names.n;
    const int number = pcs_dictionary_add_text(&k->site_names, name);
    if (number == known)
        *PCS_PUSH(k->sites, known) = (struct pcs_kineto_site){1, step->number};
    k->sites[number].steps += step->number > k->sites[number].last_step;
    k->sites[number].last_step = step->number;
}

void pcs_kineto_report_sites(const struct pcs_kineto *k, size_t steps,
                             struct pcs_loop_collectives *loop)
{
    if (loop->sites_n > 0)
        return;
    loop->counted_steps = (uint32_t)steps;
    for (int i = 0; i < k->site_names.n; i++)
        pcs_loop_add_site(loop, pcs_dictionary_key(&k->site_names, i), k->sites[i].steps);
}

/* @return the total length of the periods before @p at */
static double sum_before(const struct pcs_kineto_busy *periods, size_t n, double at)
{
    n = pcs_import_count_below(periods, n, sizeof *periods, offsetof(typeof(*periods), start), at);
    return n == 0 ? 0 : periods[n - 1].before + fmin(at, periods[n - 1].end) - periods[n - 1].start;
}

double pcs_kineto_stalled(const struct pcs_kineto *k, double start, double end)
{
    return sum_before(k->stalls, k->stalls_n, end) - sum_before(k->stalls, k->stalls_n, start);
}

double pcs_kineto_idle(const struct pcs_kineto *k, double start, double end)
{
    const double busy = sum_before(k->busy, k->busy_n, end) - sum_before(k->busy, k->busy_n, start);

    return end > start ? fmax(end - start - busy - pcs_kineto_stalled(k, start, end), 0) : 0;
}

/* On a CPU there are no kernels to show whether a call has blocked. It has not if the host makes
 * the next call well before its end. */
static bool is_asynchronous(const struct pcs_kineto *k, size_t i)
{
    const struct pcs_kineto_collective *c = &k->collectives[i];

    return k->kernels_n == 0 && i + 1 < k->collectives_n && c[1].is_gradient &&
           c[1].launch < c->end;
}

void pcs_kineto_find_blocking(struct pcs_kineto *k, const struct pcs_kineto_step *before,
                              const struct pcs_kineto_step *step, struct pcs_import *import)
{
    struct pcs_blocking item = {.time = import->times_n - 1, .step = step->number};
    double counted = before->done; /* concurrent collectives share their idle time */

    for (size_t i = PCS_KINETO_BELOW(k, collectives, launch, before->last_launch);
         i < k->collectives_n && k->collectives[i].launch < step->last_launch; i++) {
        const struct pcs_kineto_collective *c = &k->collectives[i];
        const double start = fmax(c->start, counted), end = fmin(c->end, step->ready);
        if (c->is_gradient)
            continue;
        item.length_s = (c->end - c->start) / 1e6;
        item.idle_s = is_asynchronous(k, i) ? 0 : pcs_kineto_idle(k, start, end) / 1e6;
        item.group = c->group.id + c->group.first * 0x1p32;
        item.group_size = c->group.size;
        counted = fmax(counted, end);
        if (c->operation == PCS_KINETO_POINT_TO_POINT) { /* the bubble of a pipeline */
            import->times[item.time].seconds -= item.idle_s;
            import->has_pipeline = true;
            continue;
        }
        item.joins_replicas = joins_replicas(k, c);
        import->times[item.time].is_synchronized |= item.joins_replicas;
        if (item.joins_replicas)
            count_site(k, c, step);
        *PCS_PUSH(import->blocking, import->blocking_n) = item;
        item.number++;
    }
}

static int compare(const void *a, const void *b)
{
    const struct pcs_blocking *x = a, *y = b;

    if (x->group != y->group)
        return x->group > y->group ? 1 : -1;
    return x->step != y->step ? (x->step > y->step) - (x->step < y->step)
                              : (x->number > y->number) - (x->number < y->number);
}

/* @p n ranks' parts in the same collective. */
static void take_out(struct pcs_import *import, const struct pcs_blocking *items, size_t n)
{
    double shortest = INFINITY;

    for (size_t i = 0; i < n; i++)
        shortest = fmin(shortest, items[i].length_s);
    for (size_t i = 0; i < n; i++) {
        struct pcs_import_time *time = &import->times[items[i].time];
        const double waiting_s = fmin(items[i].length_s - shortest, items[i].idle_s);
        time->seconds -= waiting_s;
        time->collective_s += items[i].joins_replicas ? waiting_s : 0;
    }
}

void pcs_kineto_correct(struct pcs_import *import)
{
    const struct pcs_blocking *items = import->blocking;
    double unmatched_s = 0;

    if (import->blocking_n > 1)
        qsort(import->blocking, import->blocking_n, sizeof *items, compare);
    for (size_t i = 0, n; i < import->blocking_n; i += n) {
        for (n = 1; i + n < import->blocking_n && compare(&items[i], &items[i + n]) == 0;)
            n++;
        take_out(import, items + i, n);
        const double members =
            items[i].group_size > 0 ? items[i].group_size : import->result->job_ranks;
        for (size_t j = 0; (double)n < members && j < n; j++)
            unmatched_s += items[i + j].idle_s;
    }
    if (unmatched_s > UNMATCHED_SHARE * import->steps_s)
        pcs_import_warn(import,
                        "Collectives inside the step take %.0f %% of it and involve ranks without "
                        "a profile, so the times may include waiting. Profile all ranks.",
                        100 * unmatched_s / import->steps_s);
    if (import->has_pipeline)
        pcs_import_warn(
            import, "The ranks exchange point-to-point messages, as pipeline stages do. The time "
                    "spent waiting for these is left out; describe the job with --layout.");
}
