#include "sim/run/rounds/work.h"

#include <stdlib.h>

#include "sim/run/rank/mapping.h"
#include "sim/run/rank/work.h"
#include "sim/run/rounds/failure.h"
#include "workloads/distribution.h"

/* Neighbouring ranks are drawn together, so that the table is written in whole cache lines. */
#define BATCH_RANKS 64

struct drawing {
    struct pcs_scenario scenario;
    const atomic_bool *stop;
    double *slowdowns;
    double *work_s, *delay_s;
};

static enum pcs_status draw_batch(const struct drawing *d, int first, struct pcs_error *error)
{
    const struct pcs_scenario *s = &d->scenario;
    const int n = s->ranks - first < BATCH_RANKS ? s->ranks - first : BATCH_RANKS;
    struct pcs_work *sources[BATCH_RANKS] = {NULL};
    double clocks_s[BATCH_RANKS] = {0};
    enum pcs_status status = PCS_OK;
    for (int i = 0; i < n && status == PCS_OK; i++) {
        sources[i] = pcs_work_create(s, first + i, d->slowdowns[first + i], NULL);
        if (!sources[i])
            status = PCS_FAIL_MEMORY(error);
    }
    for (uint32_t step = 0; step < s->steps && status == PCS_OK; step++) {
        size_t at = (size_t)step * (size_t)s->ranks + (size_t)first;
        for (int i = 0; i < n; i++, at++) {
            const struct pcs_step_work drawn = pcs_work_next(sources[i], step, clocks_s[i]);
            clocks_s[i] += drawn.work_s + drawn.delay_s;
            d->work_s[at] = drawn.work_s;
            if (d->delay_s)
                d->delay_s[at] = drawn.delay_s;
        }
        status = pcs_rounds_poll_stop(d->stop, error);
    }
    for (int i = 0; i < n; i++)
        pcs_work_destroy(sources[i]);
    return status;
}

static bool has_delays(const struct pcs_scenario *s)
{
    return s->delay.distribution != &pcs_constant || s->delay.parameters[0] > 0;
}

double pcs_rounds_work_bytes(const struct pcs_scenario *scenario)
{
    return (has_delays(scenario) ? 2.0 : 1.0) * scenario->ranks * scenario->steps * sizeof(double);
}

enum pcs_status pcs_rounds_work_draw(const struct pcs_scenario *scenario, const atomic_bool *stop,
                                     struct pcs_rounds_work *work, struct pcs_error *error)
{
    struct drawing d = {.scenario = pcs_scaled_scenario(scenario),
                        .stop = stop,
                        .work_s = malloc((size_t)pcs_rounds_work_bytes(scenario))};
    const struct pcs_scenario *s = &d.scenario;
    if (!d.work_s)
        return PCS_FAIL_MEMORY(error);
    if (has_delays(s))
        d.delay_s = d.work_s + (size_t)s->ranks * s->steps;
    d.slowdowns = pcs_map_slowdowns(s, error);
    enum pcs_status status = d.slowdowns ? PCS_OK : PCS_FAILED;
    for (int first = 0; first < s->ranks && status == PCS_OK; first += BATCH_RANKS)
        status = draw_batch(&d, first, error);
    free(d.slowdowns);
    if (status == PCS_OK)
        *work =
            (struct pcs_rounds_work){.work_s = d.work_s, .delay_s = d.delay_s, .owned = d.work_s};
    else
        free(d.work_s);
    return status;
}

void pcs_rounds_work_fini(struct pcs_rounds_work *work)
{
    free(work->owned);
    *work = (struct pcs_rounds_work){.work_s = NULL};
}
