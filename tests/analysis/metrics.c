/*
 * What a report says of a run of three ranks: figures by rank and step, by hand; and intervals.
 */
#include <criterion/criterion.h>
#include <math.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_rng.h>
#include <gsl/gsl_statistics_double.h>

#include "analysis/summary.h"

static void expect(const struct pcs_metrics *metrics, const char *name, double expected)
{
    const struct pcs_metric *metric = pcs_metrics_find(metrics, name);

    cr_assert(metric, "no %s", name);
    cr_expect(fabs(metric->value - expected) <= 1e-12 * fmax(1, fabs(expected)),
              "%s: %.17g, by hand %.17g", name, metric->value, expected);
}

static void expect_none(const struct pcs_metrics *metrics, const char *name)
{
    cr_expect_null(pcs_metrics_find(metrics, name), "%s is there", name);
}

static struct pcs_summary *create(int ranks, uint32_t steps, uint32_t warmup)
{
    struct pcs_summary *summary = pcs_summary_create(&(struct pcs_summary_settings){
        .ranks = ranks, .steps = steps, .warmup = warmup, .has_intervals = true});

    cr_assert(summary);
    return summary;
}

/** All metrics of the rows so far, which are released. */
static struct pcs_metrics measure(struct pcs_summary *summary, uint32_t steps)
{
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];
    struct pcs_metrics metrics = {0};
    struct pcs_summary_row row;

    pcs_summary_figures(summary, steps, &row.figures);
    pcs_summary_columns(false, columns);
    for (const struct pcs_column *figure = columns; figure->name; figure++) {
        const void *value = (const char *)&row + figure->offset;
        if (figure->unit)
            pcs_summary_add_metric(summary, figure, *(const double *)value, true, &metrics);
    }
    pcs_summary_destroy(summary);
    return metrics;
}

static void add(struct pcs_summary *summary, int rank, uint32_t step, double compute_s,
                double arrive_s, double return_s, int64_t taken_round)
{
    const struct pcs_step_row row = {.rank = rank,
                                     .step = step,
                                     .compute_s = compute_s,
                                     .arrive_s = arrive_s,
                                     .return_s = return_s,
                                     .taken_round = taken_round};

    cr_assert_eq(pcs_summary_add_step(summary, &row), 0);
}

static void add_round(struct pcs_summary *summary, uint32_t round, int active, double end_s)
{
    const struct pcs_round_row row = {.round = round, .end_s = end_s, .active = active};

    cr_assert_eq(pcs_summary_add_round(summary, &row), 0);
}

/**
 * Seconds:
 *
 *   rank 0: works 1, calls at 1, back at 2; works 1, 3 to 4; works 1, 5 to 6
 *   rank 1: works 2, calls at 2, back at 2; works 2, 4 to 4.5; works 2, 6.5 to 7
 *   rank 2: works 5, calls at 5, back at 5; skips step 1; works 1, 7 to 9
 */
static void add_three_ranks(struct pcs_summary *summary)
{
    add_round(summary, 0, 1, 2.5);
    add_round(summary, 1, 1, 4.5);
    add_round(summary, 2, 2, 9);
    add(summary, 0, 0, 1, 1, 2, 0);
    add(summary, 0, 1, 1, 3, 4, 1);
    add(summary, 0, 2, 1, 5, 6, 2);
    add(summary, 1, 0, 2, 2, 2, 1);
    add(summary, 1, 1, 2, 4, 4.5, 2);
    add(summary, 1, 2, 2, 6.5, 7, PCS_TAKEN_LEFT_OVER);
    add(summary, 2, 0, 5, 5, 5, PCS_TAKEN_LOST);
    add(summary, 2, 1, 0, 5, 5, PCS_TAKEN_SKIPPED);
    add(summary, 2, 2, 1, 7, 9, 2);
}

Test(metrics, of_ranks_and_steps)
{
    struct pcs_summary *summary = create(3, 3, 0);

    add_three_ranks(summary);
    struct pcs_metrics metrics = measure(summary, 3);
    expect(&metrics, "latency_mean_s", 6.0 / 8);
    expect(&metrics, "latency_mean_s[rank=0]", 1);
    expect(&metrics, "latency_mean_s[rank=2]", 1); /* of two steps */
    expect(&metrics, "latency_mean_s[step=1]", 1.5 / 2);
    expect(&metrics, "active_mean", 4.0 / 3);
    expect(&metrics, "active_mean[step=2]", 2);
    expect_none(&metrics, "active_mean[rank=0]");
    /* 0 0 0 | 1 1 - | - - 0 */
    expect(&metrics, "staleness_mean", 2.0 / 6);
    expect(&metrics, "staleness_mean[rank=1]", 1);
    expect(&metrics, "staleness_mean[step=1]", 1.0 / 2);
    expect(&metrics, "skipped", 1);
    /* each from 0: to 6, 7, 9 */
    expect(&metrics, "throughput_steps_per_s", 3.0 / 7);
    expect(&metrics, "throughput_steps_per_s[rank=0]", 0.5);
    expect_none(&metrics, "throughput_steps_per_s[step=0]");
    expect(&metrics, "idle_fraction", 6.0 / 22);
    expect(&metrics, "idle_fraction[rank=0]", 0.5);
    /* step 1 takes rank 0 from 2 to 4, rank 1 from 2 to 4.5 */
    expect(&metrics, "idle_fraction[step=1]", 1.5 / 4.5);
    cr_expect_str_eq(pcs_metrics_find(&metrics, "latency_mean_s")->interval.method,
                     "too short for an interval");
    cr_expect_str_eq(pcs_metrics_find(&metrics, "latency_p50_s")->interval.method,
                     "one run: no interval");
    pcs_metrics_fini(&metrics);
}

Test(metrics, warm_up)
{
    struct pcs_summary *summary = create(3, 3, 1);

    add_three_ranks(summary);
    struct pcs_metrics metrics = measure(summary, 3);
    expect(&metrics, "latency_mean_s", 5.0 / 5);
    expect(&metrics, "latency_mean_s[step=1]", 1.5 / 2);
    expect_none(&metrics, "latency_mean_s[step=0]");
    expect(&metrics, "lost", 1); /* of the whole run */
    pcs_metrics_fini(&metrics);
}

/** A long run of independent steps, with intervals; the truth is known. */
Test(metrics, intervals_of_a_long_run)
{
    static const char *const names[] = {"latency_mean_s", "throughput_steps_per_s", "idle_fraction",
                                        "staleness_mean", "active_mean"};
    struct pcs_summary *summary = create(1, 1000, 0);

    for (uint32_t t = 0; t < 1000; t++) { /* works 1, waits 1 or 2 */
        add(summary, 0, t, 1, 3.0 * t + 1, 3.0 * t + 1 + (t % 3 ? 1 : 2), t);
        add_round(summary, t, 1, 3.0 * t + 2);
    }
    struct pcs_metrics metrics = measure(summary, 1000);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        const struct pcs_metric *metric = pcs_metrics_find(&metrics, names[i]);
        cr_assert(metric, "%s", names[i]);
        cr_expect(metric->interval.low <= metric->value * (1 + 1e-9) &&
                      metric->value * (1 - 1e-9) <= metric->interval.high,
                  "%s: %g in %g to %g by %s", names[i], metric->value, metric->interval.low,
                  metric->interval.high, metric->interval.method);
    }
    expect(&metrics, "latency_mean_s", 1.334);
    pcs_metrics_fini(&metrics);
}

/** Two ranks in step: the interval of a step's time is that of 20 independent batches of 20. */
Test(metrics, intervals_of_the_throughput)
{
    struct pcs_summary *summary = create(2, 400, 0);
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    double batches[20] = {0}, now_s = 0;

    for (uint32_t t = 0; t < 400; t++) {
        const double work_s = 1 + gsl_rng_uniform(rng);
        now_s += work_s;
        batches[t / 20] += work_s / 20;
        add(summary, 0, t, work_s, now_s, now_s, t);
        add(summary, 1, t, work_s, now_s, now_s, t);
    }
    struct pcs_metrics metrics = measure(summary, 400);
    const struct pcs_interval *found =
        &pcs_metrics_find(&metrics, "throughput_steps_per_s")->interval;
    const double step_s = now_s / 400;
    const double half_s = gsl_cdf_tdist_Pinv(0.975, 19) * gsl_stats_sd(batches, 1, 20) / sqrt(20);
    cr_expect(fabs(found->low * (step_s + half_s) - 1) < 1e-12, "from %.17g", found->low);
    cr_expect(fabs(found->high * (step_s - half_s) - 1) < 1e-12, "to %.17g", found->high);
    cr_expect(isnan(pcs_metrics_find(&metrics, "throughput_slowest")->interval.low));
    cr_expect(isnan(pcs_metrics_find(&metrics, "throughput_fastest")->interval.low));
    gsl_rng_free(rng);
    pcs_metrics_fini(&metrics);
}
