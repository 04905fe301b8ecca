#include "sim/run/rank/redraw.h"

#include <stdlib.h>
#include <sys/param.h>

#include "analysis/finding/run_length.h"
#include "sim/run/rank/limit_search.h"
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

struct redrawing {
    struct pcs_scenario scenario;
    double *slowdowns;
    struct pcs_limit_search *search; /* that chose the limit, or NULL */
};

static void release(struct redrawing *r)
{
    free(r->slowdowns);
    free(r->search);
}

/** @return the share that a limit drops after the scenario's warm-up; NAN when out of memory */
static double draw_dropped(const struct redrawing *r, double limit_s)
{
    const struct pcs_scenario *s = &r->scenario;
    struct pcs_compute_limit *limit = pcs_compute_limit_create(s, limit_s);
    bool has_memory = limit != NULL;

    for (int rank = 0; has_memory && rank < s->ranks; rank++) {
        struct pcs_work *work = pcs_work_create(s, rank, r->slowdowns[rank], limit);
        has_memory = work != NULL;
        if (work)
            draw_steps(work, 0, s->steps, 0);
        pcs_work_destroy(work);
    }
    const double dropped = has_memory ? pcs_compute_limit_dropped(limit) : (double)NAN;
    pcs_compute_limit_destroy(limit);
    return dropped;
}

/* An automatic limit is not stored, so this bisects for it. With a search, the unknown is the
   overhead of a step, which leaves far fewer limits to choose from.
   @return the lowest or the highest limit that drops this share; NAN if none does */
static double find_limit_s(const struct redrawing *r, double dropped, bool is_highest)
{
    double low_s = LIMIT_MIN_S, high_s = LIMIT_MAX_S, found_s = NAN, tried_s = NAN, excess = 0;

    for (int i = 0; i < BISECTIONS; i++) {
        const double middle_s = sqrt(low_s * high_s);
        const double limit_s = r->search ? pcs_limit_search_best_s(r->search, middle_s) : middle_s;
        if (limit_s != tried_s)
            excess = draw_dropped(r, limit_s) - dropped;
        tried_s = limit_s;
        const bool fits = fabs(excess) <= SHARE_TOLERANCE;
        found_s = fits ? limit_s : found_s;
        *((fits ? is_highest : excess > 0) ? &low_s : &high_s) = middle_s;
    }
    return found_s;
}

double pcs_redraw_dropped(const struct pcs_scenario *scenario, uint32_t steps, double dropped,
                          uint32_t first, uint32_t warmup)
{
    [[gnu::cleanup(release)]] struct redrawing r = {
        .scenario = pcs_scaled_scenario(scenario),
        .slowdowns = pcs_map_slowdowns(scenario, &(struct pcs_error){.text = ""})};
    struct pcs_scenario *s = &r.scenario;
    const bool is_auto = s->compute_limit_s == PCS_LIMIT_AUTO;

    if (!r.slowdowns ||
        (is_auto && first == 0 && !(r.search = pcs_limit_search_create(s, r.slowdowns, NULL))))
        return NAN;
    s->steps = steps;
    s->warmup = MAX(s->warmup, first);
    warmup = MAX(warmup, first);
    const double low_s = is_auto ? find_limit_s(&r, dropped, false) : s->compute_limit_s;
    /* All limits that drop as many parts drop the same ones, but not so in earlier steps. */
    const double high_s = is_auto && warmup < s->warmup ? find_limit_s(&r, dropped, true) : low_s;
    if (isnan(low_s) || !(fabs(draw_dropped(&r, low_s) - dropped) <= SHARE_TOLERANCE))
        return NAN;
    s->warmup = warmup;
    const double share = draw_dropped(&r, low_s);
    return high_s == low_s || draw_dropped(&r, high_s) == share ? share : (double)NAN;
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
