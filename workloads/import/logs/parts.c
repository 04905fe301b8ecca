#include "workloads/import/logs/parts.h"

#include <math.h>
#include <string.h>
#include <sys/param.h>

#include <gsl/gsl_cblas.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"

constexpr size_t SAMPLE_ROWS = 512;
constexpr size_t SAMPLE_RANKS = 16;
constexpr size_t ROWS_MIN = 12;
/* The search is complete for eleven timers. Among more, it tries the longest that fit first. */
constexpr int TRIALS_MAX = 2048;

static void insert_timer(struct pcs_moments *m, int timer)
{
    int place = m->n++;

    for (; place > 0 && m->mean[m->order[place - 1]] < m->mean[timer]; place--)
        m->order[place] = m->order[place - 1];
    m->order[place] = timer;
}

/* Under accumulation, the steps with a collective are the long ones. */
static double find_usual_length(const struct pcs_logs *logs, uint64_t timers)
{
    const struct pcs_sum calls =
        pcs_sum_of(timers & pcs_metrics_with_role(logs, PCS_LOG_COMMUNICATION));
    const size_t steps = (size_t)logs->import->steps.n;
    double idle = 0;

    for (size_t step = 0; calls.plus && step < steps; step++)
        idle += pcs_sum_at(logs, calls, step) == 0;
    /* The whole step holds that time again. */
    return pcs_set_mean(logs, timers) +
           2 * pcs_sum_mean(logs, calls) * idle / fmax((double)steps - idle, 1);
}

/* A step with a stall is left out, because the stall often has no timer of its own. */
static size_t sample_steps(const struct pcs_logs *logs, uint64_t timers, size_t ranks,
                           size_t *cells)
{
    const size_t all = (size_t)logs->import->ranks.n, steps = (size_t)logs->import->steps.n;
    const size_t n = MIN(steps, SAMPLE_ROWS / ranks);
    const double stall_s = 1.5 * find_usual_length(logs, timers);
    size_t rows = 0;

    for (size_t i = 0; i < n; i++) {
        double longest = 0;
        for (size_t rank = 0; rank < ranks && longest < stall_s; rank++) {
            cells[rows + rank] = rank * all / ranks * steps + i * steps / n;
            longest = pcs_sum_at(logs, pcs_sum_of(timers), cells[rows + rank]);
        }
        rows += longest < stall_s ? ranks : 0;
    }
    return rows;
}

/* Subtract the mean of each @p group values. */
static void center(double *values, size_t n, size_t group)
{
    for (size_t first = 0; first < n; first += group) {
        const double mean = gsl_stats_mean(values + first, 1, group);
        for (size_t i = first; i < first + group; i++)
            values[i] -= mean;
    }
}

void pcs_moments_measure(struct pcs_moments *m, const struct pcs_logs *logs, uint64_t timers,
                         bool is_within)
{
    const size_t ranks = MIN((size_t)logs->import->ranks.n, SAMPLE_RANKS);
    size_t cells[SAMPLE_ROWS] = {};
    const size_t rows = sample_steps(logs, timers, ranks, cells);
    [[gnu::cleanup(pcs_free)]] double *values = PCS_NEW(double, ((size_t)logs->metrics_n * rows));

    *m = (struct pcs_moments){};
    for (int i = -1; rows >= ROWS_MIN && (i = pcs_next_metric(timers, i)) >= 0;) {
        double *x = values + (size_t)i * rows;
        for (size_t row = 0; row < rows; row++)
            x[row] = logs->metrics[i].seconds[cells[row]];
        m->mean[i] = gsl_stats_mean(x, 1, rows);
        center(x, rows, is_within ? ranks : rows);
        for (int k = -1; (k = pcs_next_metric(timers, k)) >= 0 && k <= i;)
            m->covariance[i][k] = m->covariance[k][i] =
                cblas_ddot((int)rows, x, 1, values + (size_t)k * rows, 1) / (double)rows;
        insert_timer(m, i);
    }
    if (is_within)
        memset(m->mean, 0, sizeof m->mean);
}

static double add_up(const double *values, struct pcs_sum sum)
{
    double total = 0;

    for (int i = -1; (i = pcs_next_metric(sum.plus | sum.minus, i)) >= 0;)
        total += sum.plus & pcs_bit(i) ? values[i] : -values[i];
    return total;
}

struct pcs_rest pcs_moments_of(const struct pcs_moments *m, struct pcs_sum sum)
{
    double covariances[PCS_METRICS_MAX] = {};

    for (int i = -1; (i = pcs_next_metric(sum.plus | sum.minus, i)) >= 0;)
        covariances[i] = add_up(m->covariance[i], sum);
    return (struct pcs_rest){add_up(m->mean, sum), sqrt(fmax(add_up(covariances, sum), 0))};
}

struct search {
    const struct pcs_moments *m;
    uint64_t timers, best;
    double least_gap_s, most_gap_s, gap_per_sd, cost;
    int trials;
};

/* A gap counts for little, so that a steady timer cannot pass for a part by its length alone. */
static void try_parts(struct search *s, int first, struct pcs_sum rest, double mean,
                      double variance)
{
    const double cost = variance + pow(mean < 0 ? mean : mean / s->gap_per_sd, 2);

    if (mean <= s->most_gap_s && cost < s->cost) {
        s->best = rest.minus & s->timers;
        s->cost = cost;
    }
    for (int place = first; place < s->m->n && s->trials < TRIALS_MAX; place++) {
        const int i = s->m->order[place];
        if (!(s->timers & pcs_bit(i)) || mean - s->m->mean[i] < s->least_gap_s)
            continue;
        s->trials++;
        try_parts(s, place + 1, (struct pcs_sum){rest.plus, rest.minus | pcs_bit(i)},
                  mean - s->m->mean[i],
                  variance + s->m->covariance[i][i] - 2 * add_up(s->m->covariance[i], rest));
    }
}

uint64_t pcs_moments_find_parts(const struct pcs_moments *m, struct pcs_sum total, uint64_t timers,
                                struct pcs_gap gap)
{
    const struct pcs_rest whole = pcs_moments_of(m, total);
    struct search s = {.m = m,
                       .timers = timers & ~(total.plus | total.minus),
                       .least_gap_s = -PCS_TIMER_SHARE * whole.mean,
                       .most_gap_s = gap.share * whole.mean,
                       .gap_per_sd = gap.per_sd,
                       .cost = INFINITY};

    try_parts(&s, 0, total, whole.mean, whole.sd * whole.sd);
    return s.best;
}
