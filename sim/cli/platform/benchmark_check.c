#include "sim/cli/platform/benchmark_check.h"

#include <inttypes.h>
#include <math.h>

#include "sim/base/text/terminal.h"
#include "sim/cli/platform/benchmark_notes.h"
#include "sim/tools/fit/benchmark_ranges.h"

static double mib(uint64_t bytes)
{
    return (double)bytes / 0x1p20;
}

static double find_worst_miss(const struct pcs_benchmark_ranges *r, const struct pcs_benchmark *b)
{
    double worst = 0;

    for (int i = r->first; i < b->points_n; i++) {
        const double miss = pcs_benchmark_ranges_miss(r, b, i);
        worst = fabs(miss) > fabs(worst) ? miss : worst;
    }
    return worst;
}

static void print_summary(const struct pcs_benchmark_fit *fit, double worst)
{
    const struct pcs_benchmark *b = fit->benchmark;

    pcs_terminal_wrap(&stdout);
    printf("%s, %d ranks on %d node%s: an allreduce takes %.0f us + size / %.3g GB/s.\n", b->tool,
           b->job.ranks, b->job.nodes, b->job.nodes == 1 ? "" : "s", 1e6 * fit->line.latency_s,
           fit->line.bytes_per_s / 1e9);
    if (b->runs > 1)
        printf("The times are the %s of %d runs.\n", b->is_median ? "median" : "mean", b->runs);
    if (fabs(worst) > PCS_BENCHMARK_MISS_MAX)
        printf("The fitted network misses the benchmark's times by up to %.0f %%.\n",
               100 * fabs(worst));
    printf("%s\n", fit->warnings);
}

static void print_sizes(const struct pcs_benchmark_range *range, const struct pcs_benchmark *b)
{
    if (range->end - range->first > 1)
        printf("%.5g to ", mib(b->points[range->first].bytes));
    printf("%.5g MiB", mib(b->points[range->end - 1].bytes));
}

/** @param usual  the range whose platform suits the job; if NULL, @p of_job does */
static void print_platforms(const struct pcs_benchmark_ranges *r, const struct pcs_benchmark *b,
                            int ranks, const struct pcs_benchmark_range *usual, const char *of_job)
{
    fputs("For allreduces of ", stdout);
    if (usual)
        print_sizes(usual, b);
    else
        printf("about %g MiB", mib(PCS_BENCHMARK_USUAL_BYTES));
    printf(" on %d ranks:\nplatform: %s\n", ranks, usual ? usual->platform : of_job);
    if (usual && r->ranges_n == 1)
        return;
    printf("\nThe table below uses these links on %d ranks. `pcollsim platform SCENARIO --fit` "
           "and `compare` fit them to a job.\n",
           b->job.ranks);
    for (int i = r->ranges_n - 1; i >= 0; i--) {
        fputs("  ", stdout);
        print_sizes(&r->ranges[i], b);
        printf(": %s\n", r->ranges[i].platform);
    }
}

static void print_table(const struct pcs_benchmark_ranges *r, const struct pcs_benchmark *b)
{
    printf("\n%12s %14s %14s %10s\n", "bytes", "measured", "simulated", "deviation");
    for (int i = r->first; i < b->points_n; i++)
        printf("%12" PRIu64 " %11.1f us %11.1f us %+8.1f %%\n", b->points[i].bytes,
               1e6 * b->points[i].seconds, 1e6 * r->simulated_s[i],
               100 * pcs_benchmark_ranges_miss(r, b, i));
}

int pcs_platform_check_benchmark(const struct pcs_benchmark_fit *fit, int ranks,
                                 const struct pcs_option_list *set)
{
    const struct pcs_benchmark *b = fit->benchmark;
    char of_job[PCS_BENCHMARK_PLATFORM_SIZE] = "";
    [[gnu::cleanup(pcs_benchmark_ranges_fini)]] struct pcs_benchmark_ranges ranges = {};
    struct pcs_error error;
    int rc = pcs_benchmark_ranges_find(&ranges, fit, &error);

    if (rc == 0 && set->items_n > 0)
        rc = pcs_benchmark_ranges_vary(&ranges, b, set->items, set->items_n, &error);
    const struct pcs_benchmark_range *usual =
        rc == 0 && ranks == b->job.ranks ? pcs_benchmark_ranges_usual(&ranges, b) : NULL;
    if (rc == 0 && !usual)
        rc = pcs_benchmark_usual_platform(fit, ranks, of_job, &error);
    if (rc != 0) {
        fprintf(stderr, "pcollsim platform: %s\n", error.text);
        return PCS_EXIT_FAILED;
    }
    const double worst = find_worst_miss(&ranges, b);
    pcs_platform_warn_of_one_node(b);
    print_summary(fit, worst);
    print_platforms(&ranges, b, ranks, usual, of_job);
    print_table(&ranges, b);
    printf("\nworst: %+.1f %%. The model was fitted to these sizes.\n", 100 * worst);
    return PCS_EXIT_GOOD;
}
