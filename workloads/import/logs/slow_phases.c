/*
 * Names the ranks that are far slower than the others in a phase, such as data loading. Whole steps
 * give no own times, but a timer of a phase beside them can still show the straggler.
 */
#include <math.h>

#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/logs/sums.h"

/* A slow rank exceeds the usual mean by this factor, by this share of a step, and by so many
 * standard errors, which a few pauses do not reach. */
constexpr double FACTOR_MIN = 1.5;
constexpr double STEP_SHARE_MIN = 0.05;
constexpr double STANDARD_ERRORS = 3;
constexpr int RANKS_NAMED = 4;

struct mean {
    double seconds, error_s;
};

/* The first step is left out, because it includes the start of the loader. */
static struct mean mean_of(const struct pcs_logs *logs, int metric, int rank)
{
    const int steps = logs->import->steps.n;
    double sum_s = 0, squares = 0, n = 0;

    for (int i = steps > 2; i < steps; i++) {
        const double seconds = logs->metrics[metric].seconds[rank * steps + logs->step_order[i]];
        if (isnan(seconds))
            continue;
        sum_s += seconds;
        squares += seconds * seconds;
        n++;
    }
    return (struct mean){sum_s / n, sqrt(fmax(squares - sum_s * sum_s / n, 0) / n / (n - 1))};
}

/* @param means_s  has room for all ranks */
static void examine_phase(const struct pcs_logs *logs, int metric, double step_s, double *means_s)
{
    struct pcs_import *import = logs->import;
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string names = {};
    double slow_s = 0, all_s = 0;
    int n = 0, slow_n = 0;

    for (int rank = 0; rank < import->ranks.n; rank++) {
        means_s[n] = mean_of(logs, metric, rank).seconds;
        if (!isnan(means_s[n]))
            all_s += means_s[n++];
    }
    if (n < 2)
        return;
    const double usual_s = gsl_stats_select(means_s, 1, (size_t)n, (size_t)(n - 1) / 2);
    const double limit_s = fmax(FACTOR_MIN * usual_s, usual_s + STEP_SHARE_MIN * step_s);
    for (int rank = 0; rank < import->ranks.n; rank++) {
        const struct mean mean = mean_of(logs, metric, rank);
        if (!(mean.seconds > limit_s && mean.seconds > usual_s + STANDARD_ERRORS * mean.error_s))
            continue;
        slow_s += mean.seconds;
        if (slow_n++ < RANKS_NAMED)
            pcs_string_add(&names, "%s%s", pcs_string_separator(&names, ", "),
                           (const char *)pcs_dictionary_key(&import->ranks, rank));
    }
    /* In a phase other than loading, half of the ranks may be waiting for the other half. */
    if (slow_n == 0 || (2 * slow_n == n && logs->metrics[metric].name.role != PCS_LOG_DATA))
        return;
    if (slow_n > RANKS_NAMED)
        pcs_string_add(&names, " and %d more", slow_n - RANKS_NAMED);
    struct pcs_string *text = &import->result->slow_phases;
    pcs_string_add(text, "%sThe mean of %s is %.1f ms on rank%s %s, and %.1f ms on the others.",
                   pcs_string_separator(text, " "), logs->metrics[metric].title,
                   1000 * slow_s / slow_n, slow_n > 1 ? "s" : "", pcs_string_text(&names),
                   1000 * (all_s - slow_s) / (n - slow_n));
}

/* Under DDP the backward pass includes the waiting, so it is longest on the fast ranks. */
void pcs_logs_find_slow_phases(const struct pcs_logs *logs)
{
    const uint64_t phases =
        pcs_metrics_with_role(logs, PCS_LOG_DATA) | pcs_metrics_with_role(logs, PCS_LOG_FORWARD) |
        pcs_metrics_with_role(logs, PCS_LOG_OPTIMIZER) | pcs_metrics_with_role(logs, PCS_LOG_PART);

    if (!phases)
        return;
    [[gnu::cleanup(pcs_free)]] double *means_s = PCS_NEW(double, logs->import->ranks.n);
    const double step_s = pcs_sum_mean(logs, logs->own);
    for (int i = -1; (i = pcs_next_metric(phases, i)) >= 0;)
        examine_phase(logs, i, step_s, means_s);
}
