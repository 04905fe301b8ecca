#include "platforms/benchmark/warnings.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#define KEEP_ONE_JOB "If the runs differ in their nodes or settings, keep only those of one job."

void pcs_benchmark_warn(char warnings[PCS_BENCHMARK_WARNINGS_SIZE], const char *format, ...)
{
    const size_t length = strlen(warnings);
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(warnings + length, PCS_BENCHMARK_WARNINGS_SIZE - length, format, arguments);
    va_end(arguments);
}

void pcs_benchmark_warn_of_facts(const struct pcs_benchmark *b,
                                 char warnings[PCS_BENCHMARK_WARNINGS_SIZE])
{
    if (b->facts.characters_line)
        pcs_benchmark_warn(warnings,
                           "The benchmark summed characters (line %d), which takes some MPI "
                           "libraries over twice as long as floats. Measure again with %s.\n",
                           b->facts.characters_line,
                           strcmp(b->tool, "osu_allreduce") == 0 ? "-T mpi_float"
                                                                 : "-red_data_type float");
    if (b->facts.idle_ranks_line && b->job.nodes > 1)
        pcs_benchmark_warn(
            warnings,
            "The benchmark's %d ranks (line %d) were only a part of their job, so they may have "
            "shared a node or used fewer than %d nodes. Measure again with a job of %d ranks.\n",
            b->job.ranks, b->facts.idle_ranks_line, b->job.nodes, b->job.ranks);
    if (b->facts.failed_line)
        pcs_benchmark_warn(warnings,
                           "The benchmark failed its validation (line %d), so its times may not be "
                           "those of a correct allreduce.\n",
                           b->facts.failed_line);
}

static void warn_of_other_jobs(const struct pcs_benchmark *b,
                               char warnings[PCS_BENCHMARK_WARNINGS_SIZE])
{
    pcs_benchmark_warn(warnings, "The benchmark file holds several jobs. The one of %d ranks",
                       b->job.ranks);
    if (!b->facts.idle_ranks_line)
        pcs_benchmark_warn(warnings, " on %d node%s", b->job.nodes, b->job.nodes == 1 ? "" : "s");
    pcs_benchmark_warn(warnings, " is used (line %d), and %d other table%s not.\n", b->line,
                       b->unused_tables, b->unused_tables == 1 ? " is" : "s are");
}

void pcs_benchmark_warn_of_file(const struct pcs_benchmark *b,
                                char warnings[PCS_BENCHMARK_WARNINGS_SIZE])
{
    if (b->unused_tables > 0)
        warn_of_other_jobs(b, warnings);
    if (b->is_floats_only)
        pcs_benchmark_warn(warnings,
                           "The benchmark has several datatypes, and its times disagree. Only "
                           "those of floats are used (line %d).\n",
                           b->line);
    if (b->outlier_ratio > 0)
        pcs_benchmark_warn(warnings,
                           "Repeated runs of the benchmark disagree at some sizes, by up to %.0f "
                           "%% at %.4g MiB. %s\n",
                           100 * (b->outlier_ratio - 1), (double)b->outlier_bytes / 0x1p20,
                           b->is_median ? "Most lie near their median, which is used. " KEEP_ONE_JOB
                                        : "The faster times are used there.");
    if (b->incomplete_rows > 0)
        pcs_benchmark_warn(warnings, "Incomplete rows of the benchmark were skipped: %d.\n",
                           b->incomplete_rows);
}

static double spread(const struct pcs_benchmark_point *point)
{
    return point->slowest_s / point->fastest_s;
}

void pcs_benchmark_warn_of_size(const struct pcs_benchmark *b, uint64_t bytes,
                                char warnings[PCS_BENCHMARK_WARNINGS_SIZE])
{
    const struct pcs_benchmark_point *point = b->points, *last = &b->points[b->points_n - 1];

    while (point < last && point->bytes < bytes)
        point++;
    if (point > b->points && point->bytes > bytes && spread(point - 1) > spread(point))
        point--;
    if (spread(point) > PCS_BENCHMARK_AGREEING_RATIO && point->bytes != b->outlier_bytes)
        pcs_benchmark_warn(warnings,
                           "The benchmark's runs disagree near the job's size: %" PRIu64
                           " bytes take %.1f to %.1f us, and %.1f us is used. " KEEP_ONE_JOB "\n",
                           point->bytes, 1e6 * point->fastest_s, 1e6 * point->slowest_s,
                           1e6 * point->seconds);
}
