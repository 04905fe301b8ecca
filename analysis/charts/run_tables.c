#include "analysis/charts/run_tables.h"

#include <math.h>

#include <gsl/gsl_minmax.h>

#include "analysis/measure/trace_metrics.h"

#define BINS_MAX 64

static size_t divide_up(size_t n, size_t by)
{
    return (n + by - 1) / by;
}

static double sum_of(const double *values, size_t low, size_t high)
{
    double sum = 0;

    for (size_t i = low; i <= high; i++)
        sum += values[i];
    return sum;
}

static void end_row(const double *values, int n, FILE *out)
{
    pcs_rows_put_numbers(values, n, out);
    fputc('\n', out);
}

static bool has_participation(const struct pcs_tally *tally)
{
    return tally->partial_rounds > 0;
}

static void write_participation(const struct pcs_tally *tally, FILE *out)
{
    const size_t ranks = (size_t)tally->run->summary.ranks, width = divide_up(ranks, BINS_MAX);
    const double rounds = tally->partial_rounds;

    fputs("low,high,closed_form,arrived,fresh\n", out);
    for (size_t low = 1; low <= ranks; low += width) {
        const size_t high = GSL_MIN(low + width - 1, ranks);
        const double arrived =
            pcs_run_has_all_steps(tally->run) ? sum_of(tally->by_arrived, low, high) : (double)NAN;
        double probability = 0;
        for (size_t n = low; n <= high; n++)
            probability += pcs_arrival_probability(tally->run, (int)n);
        fprintf(out, "%zu,%zu", low, high);
        end_row(
            (double[]){probability, arrived / rounds, sum_of(tally->by_fresh, low, high) / rounds},
            3, out);
    }
}

static bool has_staleness(const struct pcs_tally *tally)
{
    return tally->taken > 0 && tally->figures.staleness_max > 0;
}

static void write_staleness(const struct pcs_tally *tally, FILE *out)
{
    const size_t greatest = (size_t)fmin(tally->figures.staleness_max, tally->steps);
    const size_t width = divide_up(greatest + 1, BINS_MAX);

    fputs("low,high,gradients,share\n", out);
    for (size_t low = 0; low <= greatest; low += width) {
        const size_t high = GSL_MIN(low + width - 1, greatest);
        const double gradients = pcs_summary_gradients(tally->summary, low, high);
        fprintf(out, "%zu,%zu", low, high);
        end_row((double[]){gradients, gradients / tally->taken}, 2, out);
    }
}

static bool has_times(const struct pcs_tally *tally)
{
    return !isnan(tally->figures.idle_fraction);
}

static bool has_traffic(const struct pcs_tally *tally)
{
    return tally->ranks[0].bytes > 0;
}

static void write_ranks(const struct pcs_tally *tally, FILE *out)
{
    fputs("rank,compute_s,wait_s,other_s,bytes,messages,staleness_mean,staleness_max\n", out);
    for (int rank = 0; rank < tally->run->summary.ranks; rank++) {
        const struct pcs_rank_times times = pcs_summary_rank(tally->summary, rank);
        const double other_s = fmax(0, times.total_s - times.compute_s - times.idle_s);
        const struct pcs_rank_tally *sums = &tally->ranks[rank];
        fprintf(out, "%d", rank);
        end_row((double[]){times.compute_s, times.idle_s, other_s, sums->bytes, sums->messages,
                           sums->staleness_sum / sums->taken,
                           sums->taken > 0 ? sums->staleness_max : (double)NAN},
                7, out);
    }
}

const struct pcs_run_plot pcs_run_plots[] = {
    {"participation", "participation", has_participation, write_participation},
    {"staleness", "staleness", has_staleness, write_staleness},
    {"staleness-ranks", "ranks", has_staleness, write_ranks},
    {"idle", "ranks", has_times, write_ranks},
    {"traffic", "ranks", has_traffic, write_ranks},
    {.name = NULL},
};
