#include "sim/tools/fit/benchmark_ranges.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"

/* A range ends before a size that is missed by more than this share, which is well clear of a
 * warning. */
#define RANGE_MISS_MAX 0.06

static int simulate_point(struct pcs_benchmark_ranges *r, const struct pcs_benchmark *b,
                          struct pcs_benchmark_allreduce allreduce, int point,
                          struct pcs_error *error)
{
    allreduce.ranks = b->job.ranks;
    allreduce.bytes = b->points[point].bytes;
    r->simulated_s[point] = pcs_benchmark_simulate(&allreduce, error);
    return isnan(r->simulated_s[point]) ? -1 : 0;
}

/* The links are fitted to the line through the range, at its largest size. */
static int fit_range(struct pcs_benchmark_ranges *r, const struct pcs_benchmark_fit *fit,
                     struct pcs_benchmark_range *range, struct pcs_error *error)
{
    const struct pcs_benchmark_point *points = fit->benchmark->points;
    const uint64_t largest = points[range->end - 1].bytes;
    struct pcs_link_goal goal = {
        .ranks = fit->benchmark->job.ranks, .sizes = {{largest, 1, 0}}, .sizes_n = 1};
    struct pcs_fitted_links links;
    struct pcs_time line;

    pcs_link_goal_set_times(&goal, fit);
    if (range->end - range->first > 1) {
        pcs_benchmark_fit_line(&points[range->first], range->end - range->first, &line);
        goal.latency_s = line.latency_s;
        goal.sizes[0].seconds = line.latency_s + (double)largest / line.bytes_per_s;
    }
    if (pcs_benchmark_fit_links(fit, &goal, &links, error) < 0)
        return -1;
    memcpy(range->platform, links.platform, sizeof range->platform);
    r->simulated_s[range->end - 1] = links.simulated_s[0];
    return 0;
}

/* @return the first of the points before @p end that lie on one line */
static int find_straight(const struct pcs_benchmark_ranges *r, const struct pcs_benchmark *b,
                         int end)
{
    struct pcs_time line;
    int first = r->first;

    while (first < end - 1 &&
           pcs_benchmark_fit_line(&b->points[first], end - first, &line) > RANGE_MISS_MAX)
        first++;
    return first;
}

/* The schedule may change between a point and the next one, although it meets both by chance.
 * @return by which share the simulation misses the time halfway; NAN with @p error */
static double find_miss_above(const struct pcs_benchmark_fit *fit,
                              struct pcs_benchmark_allreduce allreduce, int point,
                              struct pcs_error *error)
{
    const struct pcs_benchmark_point *p = &fit->benchmark->points[point];

    allreduce.ranks = fit->benchmark->job.ranks;
    allreduce.bytes = (p[0].bytes + p[1].bytes) / 2;
    if (p[1].bytes < 2 * p[0].bytes)
        return 0;
    return pcs_benchmark_simulate(&allreduce, error) / ((p[0].seconds + p[1].seconds) / 2) - 1;
}

/* @return the point down to which a fitted range is reproduced, at most its last; or -1 with
 * @p error */
static int find_reproduced(struct pcs_benchmark_ranges *r, const struct pcs_benchmark_fit *fit,
                           const struct pcs_benchmark_range *range, struct pcs_error *error)
{
    const struct pcs_benchmark_allreduce allreduce = {.platform = range->platform};
    const struct pcs_benchmark *b = fit->benchmark;
    int first = range->end - 1;

    if (fabs(pcs_benchmark_ranges_miss(r, b, first)) > RANGE_MISS_MAX)
        return first;
    for (; first > range->first; first--) {
        const double miss = find_miss_above(fit, allreduce, first - 1, error);
        if (isnan(miss) || simulate_point(r, b, allreduce, first - 1, error) < 0)
            return -1;
        if (fmax(fabs(miss), fabs(pcs_benchmark_ranges_miss(r, b, first - 1))) > RANGE_MISS_MAX)
            break;
    }
    return first;
}

/* Shorten a range from below until the simulation reproduces it, or it has a single size. */
static int complete_range(struct pcs_benchmark_ranges *r, const struct pcs_benchmark_fit *fit,
                          struct pcs_benchmark_range *range, struct pcs_error *error)
{
    for (;;) {
        const int first =
            fit_range(r, fit, range, error) < 0 ? -1 : find_reproduced(r, fit, range, error);
        if (first < 0)
            return -1;
        if (first == range->first)
            return 0;
        range->first = first;
    }
}

int pcs_benchmark_ranges_find(struct pcs_benchmark_ranges *r, const struct pcs_benchmark_fit *fit,
                              struct pcs_error *error)
{
    const struct pcs_benchmark *b = fit->benchmark;

    *r = (struct pcs_benchmark_ranges){.ranges = NULL};
    while (b->points[r->first].bytes < MIN(fit->from_bytes, PCS_BENCHMARK_BUCKET_BYTES_MIN))
        r->first++;
    for (int end = b->points_n; end > r->first;) {
        struct pcs_benchmark_range range = {.first = find_straight(r, b, end), .end = end};
        if (complete_range(r, fit, &range, error) < 0)
            return -1;
        *PCS_PUSH(r->ranges, r->ranges_n) = range;
        end = range.first;
    }
    return 0;
}

int pcs_benchmark_ranges_vary(struct pcs_benchmark_ranges *r, const struct pcs_benchmark *benchmark,
                              const char *const *settings, int settings_n, struct pcs_error *error)
{
    for (int i = 0; i < r->ranges_n; i++) {
        const struct pcs_benchmark_allreduce allreduce = {
            .platform = r->ranges[i].platform, .settings = settings, .settings_n = settings_n};
        for (int point = r->ranges[i].first; point < r->ranges[i].end; point++)
            if (simulate_point(r, benchmark, allreduce, point, error) < 0)
                return -1;
    }
    return 0;
}

const struct pcs_benchmark_range *pcs_benchmark_ranges_usual(const struct pcs_benchmark_ranges *r,
                                                             const struct pcs_benchmark *benchmark)
{
    const struct pcs_benchmark_point *points = benchmark->points;
    const struct pcs_benchmark_range *range = r->ranges;

    while (range->first > r->first && points[range->first].bytes > PCS_BENCHMARK_USUAL_BYTES)
        range++;
    return range == r->ranges || points[range->end - 1].bytes >= PCS_BENCHMARK_USUAL_BYTES ? range
                                                                                           : NULL;
}

void pcs_benchmark_ranges_fini(struct pcs_benchmark_ranges *ranges)
{
    free(ranges->ranges);
}

int pcs_benchmark_usual_platform(const struct pcs_benchmark_fit *fit, int ranks,
                                 char platform[PCS_BENCHMARK_PLATFORM_SIZE],
                                 struct pcs_error *error)
{
    struct pcs_link_goal goal = {
        .ranks = pcs_benchmark_covers(fit, ranks) ? ranks : fit->benchmark->job.ranks,
        .sizes = {{PCS_BENCHMARK_USUAL_BYTES, 1, 0}},
        .sizes_n = 1};
    struct pcs_fitted_links links;

    pcs_link_goal_set_times(&goal, fit);
    if (pcs_benchmark_fit_links(fit, &goal, &links, error) < 0)
        return -1;
    memcpy(platform, links.platform, sizeof links.platform);
    return 0;
}
