#include "sim/run/rank/redraw.h"

#include <stdlib.h>
#include <sys/param.h>

#include "analysis/finding/run_length.h"
#include "sim/run/rank/mapping.h"
#include "sim/run/rank/work.h"

/* Enough to separate any two times that differ in their first nine digits. */
#define BISECTIONS 40
#define LIMIT_MIN_S 1e-9
#define LIMIT_MAX_S 1e9
/* A spreadsheet may have rounded the stored share. */
#define SHARE_TOLERANCE 1e-8

#define LONGER_FACTOR 16
/* A rank whose compute time is closer to the mean is no straggler. */
#define EXCESS_MIN 0.02

/** Draw the steps from @p first up to @p end. @return the clock after them, without any waiting */
static double draw_steps(struct pcs_work *work, uint32_t first, uint32_t end, double clock_s)
{
    for (uint32_t step = first; step < end; step++) {
        const struct pcs_step_work drawn = pcs_work_next(work, step, clock_s);
        clock_s += drawn.work_s + drawn.delay_s;
    }
    return clock_s;
}

/** @return the share that the scenario's fixed limit drops; NAN when out of memory */
static double draw_dropped(const struct pcs_scenario *s)
{
    struct pcs_compute_limit *limit = pcs_compute_limit_create(s);
    double *slowdowns = pcs_map_slowdowns(s, &(struct pcs_error){.text = ""});
    bool has_memory = limit && slowdowns;

    for (int rank = 0; has_memory && rank < s->ranks; rank++) {
        struct pcs_work *work = pcs_work_create(s, rank, slowdowns[rank], limit);
        has_memory = work != NULL;
        if (work)
            draw_steps(work, 0, s->steps, 0);
        pcs_work_destroy(work);
    }
    const double dropped = has_memory ? pcs_compute_limit_dropped(limit) : (double)NAN;
    pcs_compute_limit_destroy(limit);
    free(slowdowns);
    return dropped;
}

/* An automatic limit is not stored, but every limit that drops as many parts drops the same ones.
 */
static void find_limit(struct pcs_scenario *s, double dropped)
{
    double low_s = LIMIT_MIN_S, high_s = LIMIT_MAX_S;

    for (int i = 0; i < BISECTIONS; i++) {
        s->compute_limit_s = sqrt(low_s * high_s);
        const double excess = draw_dropped(s) - dropped;
        if (!(fabs(excess) > SHARE_TOLERANCE))
            return;
        *(excess > 0 ? &low_s : &high_s) = s->compute_limit_s;
    }
}

double pcs_redraw_dropped(const struct pcs_scenario *scenario, uint32_t steps, double dropped,
                          uint32_t warmup)
{
    struct pcs_scenario s = pcs_scaled_scenario(scenario);

    s.steps = steps;
    if (s.compute_limit_s < 0) {
        s.warmup = MAX(s.warmup, PCS_LIMIT_WARMUP);
        warmup = MAX(warmup, PCS_LIMIT_WARMUP);
        if (warmup < s.warmup) /* The stored share tells nothing about earlier steps. */
            return NAN;
        find_limit(&s, dropped);
    }
    if (!(fabs(draw_dropped(&s) - dropped) <= SHARE_TOLERANCE))
        return NAN;
    s.warmup = warmup;
    return draw_dropped(&s);
}

/* A slow host scales the run and its continuation alike, so its factor is not needed. */
int pcs_redraw_straggler(const struct pcs_scenario *scenario, struct pcs_recorder *recorder)
{
    struct pcs_summary_signs *signs = &recorder->figures.signs;
    const uint32_t steps = recorder->steps, warmup = scenario->warmup;
    const uint32_t more = (uint32_t)fmin((double)LONGER_FACTOR * steps, UINT32_MAX - steps);
    const double excess = 1 - 1 / signs->busiest_ratio;

    if (!(pcs_end_gap(&recorder->figures) > PCS_BIAS_MIN && excess > EXCESS_MIN))
        return 0;
    struct pcs_work *work = pcs_work_create(scenario, (int)signs->busiest_rank, 1, NULL);
    if (!work)
        return -1;
    const double start_s = draw_steps(work, 0, warmup, 0);
    const double end_s = draw_steps(work, warmup, steps, start_s);
    const double later_step_s = (draw_steps(work, steps, steps + more, end_s) - end_s) / more;
    const double by_chance = 1 - later_step_s * (steps - warmup) / (end_s - start_s);
    signs->lasting_part = 1 - by_chance / excess;
    pcs_work_destroy(work);
    return 0;
}
