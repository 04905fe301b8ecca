#include "sim/app/rank/work.h"

#include <math.h>
#include <stdlib.h>

#include "workloads/distribution.h"

struct pcs_work {
    const struct pcs_scenario *scenario;
    struct pcs_compute_limit *limit;
    int rank;
    double slowdown;
    struct pcs_delay *compute, *delay;
    double ends_s[]; /* when each part of a step's work ends */
};

struct pcs_work *pcs_work_create(const struct pcs_scenario *scenario, int rank, double slowdown,
                                 struct pcs_compute_limit *limit)
{
    const struct pcs_scenario *s = scenario;
    struct pcs_work *work = calloc(1, sizeof *work + s->compute_parts * sizeof *work->ends_s);
    if (!work)
        return NULL;
    *work = (struct pcs_work){.scenario = s, .limit = limit, .rank = rank, .slowdown = slowdown};
    work->compute = pcs_delay_create(&s->compute, s->seed, PCS_PURPOSE_COMPUTE, rank, s->ranks);
    work->delay = pcs_delay_create(&s->delay, s->seed, PCS_PURPOSE_DELAY, rank, s->ranks);
    if (work->compute && work->delay)
        return work;
    pcs_work_destroy(work);
    return NULL;
}

void pcs_work_destroy(struct pcs_work *work)
{
    if (!work)
        return;
    pcs_delay_destroy(work->compute);
    pcs_delay_destroy(work->delay);
    free(work);
}

/* Base work of the next step. A measured time of a whole step is cut into equal parts. */
static double draw_work(struct pcs_work *work, double begin_s)
{
    const uint32_t parts = work->scenario->compute_parts;
    double part_s = work->slowdown * pcs_delay_next(work->compute, begin_s, 0);
    if (parts == 0)
        return part_s;
    const bool is_even = pcs_delay_find(&work->scenario->compute, &pcs_trace);
    for (uint32_t i = 0; i < parts; i++) {
        if (i > 0 && !is_even)
            part_s = work->slowdown * pcs_delay_next(work->compute, begin_s, 0);
        work->ends_s[i] = (i > 0 ? work->ends_s[i - 1] : 0) + part_s / parts;
    }
    return work->ends_s[parts - 1];
}

/* @return the base work that remains under the compute limit; the delay comes before it */
static double cut_work(struct pcs_work *work, uint32_t step, double begin_s,
                       struct pcs_step_work drawn)
{
    for (uint32_t i = 0; i < work->scenario->compute_parts; i++)
        work->ends_s[i] += drawn.delay_s;
    const double cut_s =
        pcs_compute_limit_cut(work->limit, work->rank, step, begin_s, work->ends_s);
    return fmax(drawn.work_s - cut_s, 0);
}

struct pcs_step_work pcs_work_next(struct pcs_work *work, uint32_t step, double begin_s)
{
    struct pcs_step_work drawn = {.work_s = draw_work(work, begin_s)};
    drawn.delay_s = pcs_delay_next(work->delay, begin_s, drawn.work_s);
    if (work->limit)
        drawn.work_s = cut_work(work, step, begin_s, drawn);
    return drawn;
}

double pcs_backward_part(const struct pcs_collective_spec *collective, int bucket)
{
    const uint64_t elements = collective->bytes / pcs_type_size(collective->type);
    if (collective->table)
        return pcs_layers_backward_part(collective->table, (size_t)bucket);
    if (elements == 0)
        return 1.0 / collective->buckets;
    return (double)pcs_bucket_of(collective, bucket).elements / (double)elements;
}
