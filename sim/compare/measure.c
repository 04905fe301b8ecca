/*
 * What an answer takes from a simulation.
 */
#include <math.h>
#include <stdlib.h>

#include "sim/app/simulate.h"
#include "sim/compare/comparison.h"

/* Rows come while the simulation runs: steps first, then their round. */
struct gathering {
    size_t ranks;
    uint32_t first, steps; /* those before the first find the limit of drop-compute */
    /* Of rank r in step t at [t * ranks + r]. Who skips a step returns at 0. */
    struct pcs_timeline_step *made;
    int64_t *taken;        /* round in which its gradient counts; negative: in none */
    double begin_s, end_s; /* end of the last round before the first step, and of the last one */
};

/* With several buckets, a step lasts from the last one brought to the last one returned. */
static void take_step(struct gathering *g, const struct pcs_step_row *row)
{
    const size_t i = row->step * g->ranks + (size_t)row->rank;
    struct pcs_timeline_step *step = &g->made[i];
    const bool is_first = !(step->return_s > 0);

    if (is_first || row->taken_round < g->taken[i])
        g->taken[i] = row->taken_round;
    if (row->taken_round == PCS_TAKEN_SKIPPED)
        return;
    step->rank = row->rank;
    step->step = row->step;
    if (is_first || row->arrive_s > step->arrive_s) {
        step->begin_s = row->arrive_s - row->compute_s;
        step->arrive_s = row->arrive_s;
    }
    step->return_s = fmax(step->return_s, row->return_s);
}

static void take_round(struct gathering *g, const struct pcs_round_row *row)
{
    g->end_s = fmax(g->end_s, row->end_s);
    if (row->round < g->first)
        g->begin_s = g->end_s;
    for (size_t rank = 0; rank < g->ranks && row->round < g->steps; rank++) {
        struct pcs_timeline_step *step = &g->made[row->round * g->ranks + rank];
        step->start_s = fmax(step->start_s, row->start_s);
    }
}

static void take_row(void *context, const struct pcs_trace_row *row)
{
    if (row->file == PCS_FILE_STEPS)
        take_step(context, &row->step);
    else
        take_round(context, &row->round);
}

/* Part of a period before the end: a rank may be in the middle of a step then. */
static double before(double end_s, double from_s, double to_s)
{
    return fmax(fmin(to_s, end_s) - from_s, 0);
}

static void sum_up(const struct gathering *g, struct pcs_answer_sample *sum,
                   struct pcs_compare_run *run)
{
    const uint32_t steps = g->steps - g->first;
    const double n = (double)g->ranks * steps;

    *sum = (struct pcs_answer_sample){.step_s = (g->end_s - g->begin_s) / steps};
    for (size_t i = g->first * g->ranks; i < g->steps * g->ranks; i++) {
        const struct pcs_timeline_step *s = &g->made[i];
        const size_t rank = i % g->ranks, step = i / g->ranks;
        const int64_t age = g->taken[i] - (int64_t)step;
        run->times[rank * g->steps + step] = s->arrive_s - s->begin_s;
        sum->computing_s += before(g->end_s, s->begin_s, s->arrive_s) / n;
        sum->communication_s += before(g->end_s, fmax(s->arrive_s, s->start_s), s->return_s) / n;
        if (g->taken[i] < 0)
            continue;
        run->counted[rank] += 1.0 / steps;
        sum->on_time += age == 0;
        sum->late_steps += (double)age;
        if (age > sum->age_max_steps)
            sum->age_max_steps = (uint32_t)age;
        sum->late += age > 0;
    }
    sum->never = (n - sum->on_time - sum->late) / n;
    sum->on_time /= n;
    sum->late /= n;
    sum->late_steps /= n;
}

/* Of the first steps, those that were made. */
static void keep_first(struct gathering *g, struct pcs_compare_run *run)
{
    const uint32_t steps = g->steps < PCS_TIMELINE_STEPS ? g->steps : PCS_TIMELINE_STEPS;

    for (size_t i = 0; i < steps * g->ranks; i++)
        if (g->made[i].return_s > 0)
            g->made[run->steps_n++] = g->made[i];
    run->steps = realloc(g->made, (run->steps_n + 1) * sizeof *g->made);
    if (!run->steps) /* it could not be made smaller */
        run->steps = g->made;
}

void pcs_compare_measure(const struct pcs_scenario *scenario, const atomic_bool *stop,
                         struct pcs_answer_sample *sample, struct pcs_compare_run *run)
{
    const size_t ranks = (size_t)scenario->ranks, n = ranks * scenario->steps;
    struct gathering g = {.ranks = ranks,
                          .first =
                              scenario->compute_limit_s == PCS_LIMIT_AUTO ? PCS_LIMIT_WARMUP : 0,
                          .steps = scenario->steps,
                          .made = calloc(n, sizeof *g.made),
                          .taken = calloc(n, sizeof *g.taken)};
    struct pcs_recorder recorder = {.context = &g,
                                    .row = take_row,
                                    .wants = {[PCS_FILE_STEPS] = true, [PCS_FILE_ROUNDS] = true},
                                    .stop = stop};

    run->times = calloc(n, sizeof *run->times);
    run->counted = calloc(ranks, sizeof *run->counted);
    if (!g.made || !g.taken || !run->times || !run->counted) {
        pcs_error_set(&run->error, "out of memory");
        free(g.made);
    } else if (pcs_simulate(scenario, &recorder, &run->error) != PCS_OK) {
        free(g.made);
    } else {
        *run->error.text = '\0';
        sum_up(&g, sample, run);
        keep_first(&g, run);
        /* Work that is left out does not count, though its rank's gradient is on time. */
        const double dropped = recorder.figures.compute_dropped;
        if (dropped > 0) {
            sample->never += dropped * sample->on_time;
            sample->on_time *= 1 - dropped;
        }
    }
    free(g.taken);
}
