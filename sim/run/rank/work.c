#include "sim/run/rank/work.h"

#include <math.h>
#include <stdlib.h>

#include "sim/scenario/skipped_times.h"
#include "workloads/distribution.h"

struct gpu {
    struct pcs_delay *compute, *delay;
};

struct pcs_work {
    const struct pcs_scenario *scenario;
    struct pcs_compute_limit *limit;
    double slowdown;
    /* When each part of a step's work ends, first on the GPU being drawn and then on the whole
       replica: twice compute_parts numbers. NULL if the work has no parts. */
    double *ends_s;
    int rank, gpus_n;
    uint32_t next_step; /* the one after the last that was drawn */
    struct gpu gpus[];
};

static bool create_gpus(struct pcs_work *work)
{
    const struct pcs_scenario *s = work->scenario;
    const int all = s->ranks * work->gpus_n;
    for (int i = 0; i < work->gpus_n; i++) {
        struct gpu *gpu = &work->gpus[i];
        const int number = work->rank * work->gpus_n + i;
        const int node = pcs_drawn_node(s, number);
        gpu->compute =
            pcs_delay_create_on_node(&s->compute, s->seed, PCS_PURPOSE_COMPUTE, number, all, node);
        gpu->delay =
            pcs_delay_create_on_node(&s->delay, s->seed, PCS_PURPOSE_DELAY, number, all, node);
        if (!gpu->compute || !gpu->delay)
            return false;
    }
    return true;
}

struct pcs_work *pcs_work_create(const struct pcs_scenario *scenario, int rank, double slowdown,
                                 struct pcs_compute_limit *limit)
{
    const int gpus_n = pcs_drawn_gpus(scenario);
    const size_t parts = scenario->compute_parts;
    struct pcs_work *work = calloc(1, sizeof *work + (size_t)gpus_n * sizeof *work->gpus);
    if (!work)
        return NULL;
    *work = (struct pcs_work){
        .scenario = scenario, .limit = limit, .slowdown = slowdown, .rank = rank, .gpus_n = gpus_n};
    if (parts > 0)
        work->ends_s = calloc(2 * parts, sizeof *work->ends_s);
    if ((parts == 0 || work->ends_s) && create_gpus(work))
        return work;
    pcs_work_destroy(work);
    return NULL;
}

void pcs_work_destroy(struct pcs_work *work)
{
    if (!work)
        return;
    for (int i = 0; i < work->gpus_n; i++) {
        pcs_delay_destroy(work->gpus[i].compute);
        pcs_delay_destroy(work->gpus[i].delay);
    }
    free(work->ends_s);
    free(work);
}

/* Base work of a GPU's next step. A measured time of a whole step is cut into equal parts. */
static double draw_work(struct pcs_work *work, struct pcs_delay *compute, uint32_t step,
                        double begin_s)
{
    const uint32_t parts = work->scenario->compute_parts;
    double part_s = work->slowdown * pcs_delay_draw(compute, step, begin_s, 0);
    if (parts == 0)
        return part_s;
    const bool is_even = pcs_delay_find(&work->scenario->compute, &pcs_trace);
    for (uint32_t i = 0; i < parts; i++) {
        if (i > 0 && !is_even)
            part_s = work->slowdown * pcs_delay_draw(compute, step, begin_s, 0);
        work->ends_s[i] = (i > 0 ? work->ends_s[i - 1] : 0) + part_s / parts;
    }
    return work->ends_s[parts - 1];
}

static struct pcs_step_work draw_slowest(struct pcs_work *work, uint32_t step, double begin_s)
{
    const uint32_t parts = work->scenario->compute_parts;
    struct pcs_step_work slowest = {0, 0};
    for (int i = 0; i < work->gpus_n; i++) {
        const double work_s = draw_work(work, work->gpus[i].compute, step, begin_s);
        const double delay_s = pcs_delay_draw(work->gpus[i].delay, step, begin_s, work_s);
        if (i == 0 || work_s + delay_s > slowest.work_s + slowest.delay_s)
            slowest = (struct pcs_step_work){.work_s = work_s, .delay_s = delay_s};
        for (uint32_t part = 0; part < parts; part++) {
            double *replica_end_s = &work->ends_s[parts + part];
            *replica_end_s = fmax(i > 0 ? *replica_end_s : 0, work->ends_s[part] + delay_s);
        }
    }
    return slowest;
}

struct pcs_step_work pcs_work_next(struct pcs_work *work, uint32_t step, double begin_s)
{
    for (; work->next_step < step && pcs_skips_times(work->scenario); work->next_step++)
        draw_slowest(work, work->next_step, begin_s);
    work->next_step = step + 1;
    struct pcs_step_work slowest = draw_slowest(work, step, begin_s);
    if (work->limit) {
        const double cut_s = pcs_compute_limit_cut(work->limit, step, pcs_work_ends_s(work));
        slowest.work_s = fmax(slowest.work_s - cut_s, 0);
    }
    return slowest;
}

const double *pcs_work_ends_s(const struct pcs_work *work)
{
    return work->ends_s + work->scenario->compute_parts;
}

void pcs_work_leave_run(struct pcs_work *work)
{
    const struct pcs_scenario *s = work->scenario;

    pcs_work_next(work, 0, 0);
    for (int i = 0; i < work->gpus_n; i++) {
        pcs_delay_branch(work->gpus[i].compute, ~s->seed, s->steps);
        pcs_delay_branch(work->gpus[i].delay, ~s->seed, s->steps);
    }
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
