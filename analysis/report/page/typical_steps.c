#include "analysis/report/page/typical_steps.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "analysis/results/run_servers.h"
#include "sim/base/text/allocate.h"

/* An error that outweighs a misfit of the step times by a factor of two. */
#define ERROR_OF_ENDED_RANK 0.7
/* Smaller differences between errors are rounding, and the earlier step is kept. */
#define ERROR_RESOLUTION 1e-6

double pcs_typical_step_time(const struct pcs_run *run)
{
    return pcs_metrics_value(&run->metrics, "step_time_s");
}

uint32_t pcs_typical_steps_n(const struct pcs_run *run)
{
    return (uint32_t)(pcs_run_gradients_per_rank(run) + 1e-9);
}

/** @return the first step of a picture that begins no earlier than the run's @p step */
static uint32_t drawn_step(const struct pcs_run *run, uint32_t step)
{
    return (uint32_t)ceil(step * pcs_run_step_share(run) - 1e-9);
}

/* ---- steps with all their buckets --------------------------------------------------------- */

struct whole_step {
    struct pcs_timeline_step drawn; /**< without start_s */
    int bucket;                     /**< whose call ends the computation */
    uint32_t round;                 /**< for whose start it waits */
    bool is_skipped;
};

static enum pcs_timeline_fate fate_of(const struct pcs_step_row *row)
{
    if (row->taken_round == PCS_TAKEN_LOST)
        return PCS_FATE_LOST;
    return row->fresh ? PCS_FATE_ON_TIME : PCS_FATE_LATE;
}

static void add_call(struct whole_step *step, const struct pcs_step_row *row)
{
    struct pcs_timeline_step *drawn = &step->drawn;
    const double begin_s = row->arrive_s - row->compute_s;

    if (step->is_skipped || (row->compute_s > 0 && row->arrive_s > drawn->arrive_s)) {
        drawn->arrive_s = row->arrive_s;
        step->bucket = row->bucket;
    }
    drawn->begin_s = step->is_skipped ? begin_s : fmin(drawn->begin_s, begin_s);
    drawn->return_s = step->is_skipped ? row->return_s : fmax(drawn->return_s, row->return_s);
    if (fate_of(row) > drawn->fate)
        drawn->fate = fate_of(row);
    step->is_skipped = false;
}

/**
 * Join the calls of the next step. A skipped step takes no time and follows the rank's last one.
 *
 * @param step  holds the previous step, or zeros
 * @return 1; 0 at the end; -1 with the error filled
 */
static int next_step(struct pcs_run_trace *trace, struct whole_step *step)
{
    const bool is_served = pcs_run_update_gradients(trace->run) > 0;
    struct pcs_step_row row;

    for (int bucket = 0; bucket < trace->run->buckets; bucket++) {
        const int rc = pcs_run_next_step(trace, &row);
        if (rc <= 0)
            return rc;
        if (bucket == 0) {
            const double end_s = row.rank == step->drawn.rank ? step->drawn.return_s : 0;
            *step = (struct whole_step){.drawn = {.rank = row.rank,
                                                  .step = drawn_step(trace->run, row.step),
                                                  .begin_s = end_s,
                                                  .arrive_s = end_s,
                                                  .return_s = end_s},
                                        .round = is_served ? row.round : row.step,
                                        .is_skipped = true};
        }
        if (row.taken_round != PCS_TAKEN_SKIPPED)
            add_call(step, &row);
    }
    return step->round < trace->run->summary.steps;
}

/* ---- the choice --------------------------------------------------------------------------- */

static int read_progress(struct pcs_typical_steps *typical, struct pcs_error *error)
{
    const size_t n = pcs_typical_steps_n(typical->run);
    double *progress_s = PCS_NEW(double, n + 1);
    struct whole_step step = {};
    struct pcs_run_trace trace;

    typical->progress_s = progress_s;
    typical->first_end_s = INFINITY;
    int rc = pcs_run_steps_open(typical->run, &trace, error);
    while (rc >= 0 && (rc = next_step(&trace, &step)) > 0) {
        const size_t i = step.drawn.step < n ? step.drawn.step : n;
        progress_s[i] = fmax(progress_s[i], step.drawn.begin_s);
        progress_s[n] = fmax(progress_s[n], step.drawn.return_s);
        if (step.round == typical->run->summary.steps - 1)
            typical->first_end_s = fmin(typical->first_end_s, step.drawn.return_s);
    }
    pcs_run_trace_close(&trace);
    for (size_t i = 1; i <= n; i++)
        progress_s[i] = fmax(progress_s[i], progress_s[i - 1]);
    return rc;
}

/** @return the time of @p steps steps from @p first on, or of those that the run still has */
static double duration_of(const struct pcs_typical_steps *typical, uint32_t first, uint32_t steps)
{
    const uint32_t left = pcs_typical_steps_n(typical->run) - first;

    return typical->progress_s[first + (steps < left ? steps : left)] - typical->progress_s[first];
}

/** @return how untypical a picture is: the sum of the logarithmic errors of the step times */
static double error_of(const struct pcs_typical_steps *runs, int runs_n, uint32_t first,
                       uint32_t steps)
{
    const double seconds = duration_of(runs, first, steps);
    double sum = 0;

    for (int i = 0; i < runs_n; i++) {
        const double *from_s = runs[i].progress_s + first;
        const size_t left = pcs_typical_steps_n(runs[i].run) - first;
        const double done = pcs_timeline_steps_within(from_s, left + 1, seconds);
        sum += fabs(log(seconds / (done * pcs_typical_step_time(runs[i].run))));
        if (*from_s + seconds > runs[i].first_end_s) /* That rank's row would end early. */
            sum += ERROR_OF_ENDED_RANK;
    }
    return sum;
}

static uint32_t choose_first(const struct pcs_typical_steps *runs, int runs_n)
{
    uint32_t warmup = 0, end = UINT32_MAX;
    double least = INFINITY;

    for (int i = 0; i < runs_n; i++) {
        warmup = MAX(warmup, drawn_step(runs[i].run, runs[i].run->warmup));
        end = MIN(end, pcs_typical_steps_n(runs[i].run));
    }
    uint32_t best = warmup < end ? warmup : 0;
    for (uint32_t first = warmup; first < end && end - first >= PCS_TIMELINE_DRAWN_STEPS; first++) {
        const double error = error_of(runs, runs_n, first, PCS_TIMELINE_DRAWN_STEPS) +
                             error_of(runs, runs_n, first, PCS_TIMELINE_NARROW_STEPS) / 2;
        if (error < least - ERROR_RESOLUTION) { /* It is NAN for steps that take no time. */
            least = error;
            best = first;
        }
    }
    return best;
}

/* ---- the chosen steps --------------------------------------------------------------------- */

/** Fill the start of the round of each step and bucket. In a recording, a
 *  round is taken to start with the last call that was on time for it.
 *  @return 0, or -1 with the error filled */
static int read_starts(const struct pcs_run *run, double *starts_s, struct pcs_error *error)
{
    const size_t buckets = (size_t)run->buckets;
    struct pcs_run_trace trace;
    struct pcs_round_row round;

    for (size_t i = 0; run->recording && i < run->loaded_n; i++) {
        const struct pcs_step_row *row = &run->loaded[i];
        if (row->fresh && row->step < run->summary.steps) {
            double *start_s = &starts_s[row->step * buckets + (size_t)row->bucket];
            *start_s = fmax(*start_s, row->arrive_s);
        }
    }
    if (!run->has_rounds)
        return 0;
    int rc = pcs_run_rounds_open(run, &trace, error);
    while (rc >= 0 && (rc = pcs_run_next_round(&trace, &round)) > 0) {
        if (round.round < run->summary.steps && round.bucket < run->buckets)
            starts_s[round.round * buckets + (size_t)round.bucket] = round.start_s;
    }
    pcs_run_trace_close(&trace);
    return rc;
}

static void keep(struct pcs_typical_steps *typical, struct pcs_timeline_step step, double origin_s)
{
    const size_t n = typical->steps_n;

    if (n >= PCS_TYPICAL_STEPS_MAX && typical->steps[n - PCS_TYPICAL_STEPS_MAX].rank == step.rank) {
        typical->is_cut = true;
        return;
    }
    step.begin_s -= origin_s;
    step.arrive_s -= origin_s;
    step.start_s -= origin_s;
    step.return_s -= origin_s;
    *PCS_PUSH(typical->steps, typical->steps_n) = step;
}

static int read_window(struct pcs_typical_steps *typical, uint32_t first, double seconds,
                       const double *starts_s, struct pcs_error *error)
{
    const size_t buckets = (size_t)typical->run->buckets;
    const double origin_s = typical->progress_s[first];
    const bool is_served = pcs_run_update_gradients(typical->run) > 0;
    struct whole_step step = {};
    struct pcs_run_trace trace;
    int rc = pcs_run_steps_open(typical->run, &trace, error);

    while (rc >= 0 && (rc = next_step(&trace, &step)) > 0) {
        if ((step.drawn.step < first && !is_served) || step.drawn.return_s < origin_s ||
            step.drawn.begin_s - origin_s >= seconds)
            continue;
        typical->has_skips |= step.is_skipped;
        step.drawn.start_s = starts_s[step.round * buckets + (size_t)step.bucket];
        if (isnan(step.drawn.start_s) && step.drawn.fate == PCS_FATE_LATE)
            step.drawn.fate = PCS_FATE_ON_TIME; /* A local step has no round to miss. */
        if (!step.is_skipped)
            keep(typical, step.drawn, origin_s);
    }
    pcs_run_trace_close(&trace);
    return rc;
}

static int read_timeline(struct pcs_typical_steps *typical, uint32_t first, double seconds,
                         struct pcs_error *error)
{
    const struct pcs_run *run = typical->run;
    const size_t starts_n = (size_t)run->summary.steps * (size_t)run->buckets;
    [[gnu::cleanup(pcs_free)]] double *starts_s = PCS_NEW(double, starts_n + 1);

    for (size_t i = 0; i < starts_n; i++)
        starts_s[i] = NAN; /* It stays so for a step without a round. */
    int rc = read_starts(run, starts_s, error);
    if (rc == 0)
        rc = read_window(typical, first, seconds, starts_s, error);
    typical->timeline =
        (struct pcs_timeline){.steps = typical->steps,
                              .steps_n = typical->steps_n,
                              .first_step = first,
                              .progress_s = typical->progress_s + first,
                              .progress_n = (size_t)pcs_typical_steps_n(run) - first + 1};
    return rc;
}

int pcs_typical_steps_read(struct pcs_typical_steps *runs, int runs_n, struct pcs_error *error)
{
    for (int i = 0; i < runs_n; i++) {
        if (read_progress(&runs[i], error) < 0)
            return -1;
    }
    const uint32_t first = choose_first(runs, runs_n);
    const double seconds = duration_of(runs, first, PCS_TIMELINE_DRAWN_STEPS);
    for (int i = 0; i < runs_n; i++) {
        if (read_timeline(&runs[i], first, seconds, error) < 0)
            return -1;
    }
    return 0;
}

void pcs_typical_steps_fini(struct pcs_typical_steps *typical)
{
    free(typical->progress_s);
    free(typical->steps);
}
