/*
 * What stands in summary.csv.
 */
#include <string.h>

#include "analysis/finding/caveats.h"
#include "analysis/finding/goodput.h"
#include "analysis/summary.h"
#include "sim/kinds/kinds.h"

static bool has_known_caveats(const char *cell)
{
    return pcs_caveats_read(cell, &(pcs_caveat_set){0});
}

#define OF_RUN(type, name) PCS_COLUMN(type, pcs_summary_row, #name, name)
#define COLUMN(is_optional_, trains_, type_, name_, member_, unit_, help_)                         \
    {                                                                                              \
        .name = name_, .type = PCS_COLUMN_##type_,                                                 \
        .offset = offsetof(struct pcs_summary_row, figures.member_), .unit = unit_, .help = help_, \
        .is_optional = is_optional_, .needs_training = trains_                                     \
    }
/* The figures that every release has written for every run. All others are optional. */
#define FIGURE(...) COLUMN(false, false, __VA_ARGS__)
#define OPTIONAL(...) COLUMN(true, false, __VA_ARGS__)
#define OF_TRAINING(...) COLUMN(true, true, __VA_ARGS__)
/* These have no unit, so that reports do not take them for figures. */
#define DERIVED(name_)                                                                             \
    {                                                                                              \
        .name = #name_, .type = PCS_COLUMN_FIGURE, .is_optional = true,                            \
        .companion = "network_revision", .offset = offsetof(struct pcs_summary_row, name_)         \
    }

static const char *const revised_columns[] = {"staleness_mean_flushed", PCS_METRICS_REVISION_COLUMN,
                                              NULL};
static const char *const last_columns[] = {"on_time_share", "staleness_p99", "words_per_step",
                                           "words_bound", NULL};
#define LAST(name_, member_, unit_, help_)                                                         \
    {                                                                                              \
        .name = name_, .type = PCS_COLUMN_FIGURE, .is_optional = true,                             \
        .companion = PCS_METRICS_REVISION_COLUMN, .group = last_columns,                           \
        .offset = offsetof(struct pcs_summary_row, member_), .unit = unit_, .help = help_          \
    }

/* clang-format off */
static const struct pcs_column all[] = {
    OF_RUN(TEXT, name),
    OF_RUN(TEXT, run_id),
    OF_RUN(LONG, seed),
    {.name = "ranks", .type = PCS_COLUMN_INT, .min = 1,
     .offset = offsetof(struct pcs_summary_row, ranks)},
    OF_RUN(TEXT, kind),
    OF_RUN(TEXT, schedule),
    OF_RUN(LONG, bytes),
    OF_RUN(WHOLE, steps),
    FIGURE(FIGURE, "latency_mean_s", latency_mean_s, "s", "time per step in the collective, including waiting; mean over ranks and steps"),
    FIGURE(FIGURE, "latency_p50_s", latency_p50_s, "s", "median of that time"),
    FIGURE(FIGURE, "latency_p99_s", latency_p99_s, "s", "99th percentile of that time"),
    FIGURE(FIGURE, "active_mean", active_mean, "ranks", "ranks whose gradient is on time, mean over rounds"),
    FIGURE(FIGURE, "active_sd", active_sd, "ranks", "standard deviation of that number"),
    FIGURE(FIGURE, "staleness_mean", staleness_mean, "steps", "by how many steps gradients are late, mean"),
    FIGURE(FIGURE, "staleness_max", staleness_max, "steps", "the most steps by which a gradient is late"),
    FIGURE(FIGURE, "lost", lost, "gradients", "late gradients that were dropped or replaced; each bucket counts as one"),
    FIGURE(FIGURE, "left_over", left_over, "gradients", "gradients that no round had taken at the end; each bucket counts as one"),
    OPTIONAL(FIGURE, "skipped", skipped, "steps", "steps that late ranks have skipped; each bucket counts as one"),
    OPTIONAL(FIGURE, "compute_dropped", compute_dropped, "1", "share of the computation that workload.compute_limit dropped"),
    FIGURE(FIGURE, "throughput_steps_per_s", throughput_steps_per_s, "steps/s", "speed of the ranks, median"),
    FIGURE(FIGURE, "throughput_fastest", throughput_fastest, "steps/s", "speed of the fastest rank"),
    FIGURE(FIGURE, "throughput_slowest", throughput_slowest, "steps/s", "speed of the slowest rank"),
    FIGURE(FIGURE, "idle_fraction", idle_fraction, "1", "share of the time in which ranks wait and communicate"),
    FIGURE(FIGURE, "bytes_sent", bytes_sent, "bytes", "bytes sent by all ranks"),
    FIGURE(FIGURE, "messages", messages, "messages", "messages sent by all ranks"),
    FIGURE(FIGURE, "sim_time_s", sim_time_s, "s", "simulated time at which the last call or round ended"),
    OF_TRAINING(LOSS, "loss_final", training.loss, "1", "loss at the end, mean over ranks"),
    OF_TRAINING(LOSS, "weights_distance", training.weights_distance, "1", "largest distance of a rank's weights from the mean weights, at the end"),
    OF_TRAINING(LOSS, "weights_distance_max", training.weights_distance_max, "1", "largest such distance in the whole run"),
    OF_TRAINING(LOSS, "weights_norm", training.weights_norm, "1", "norm of the mean of all weights at the end"),
    OPTIONAL(FIGURE, "counted_share", counted_share, "1", "share of the work that is neither lost, skipped nor dropped"),
    OPTIONAL(FIGURE, "copy_s", copy_s, "s", "time per step of the copies that collective.in_place would skip"),
    OPTIONAL(FIGURE, "compute_draws", compute_draws, "draws", "independent draws of which a step's compute time is the mean"),
    OF_TRAINING(FIGURE, "time_to_target_s", time_to_target_s, "s", "time of the first measurement at or below train.target_loss"),
    OF_TRAINING(FIGURE, "target_missed", target_missed, "runs", "1 if the run missed that target; for several runs, their number"),
    {.name = "caveats", .type = PCS_COLUMN_LIST, .is_optional = true,
     .offset = offsetof(struct pcs_summary_row, caveats), .is_whole = has_known_caveats},
    {.name = "network_revision", .type = PCS_COLUMN_KNOWN, .is_optional = true,
     .offset = offsetof(struct pcs_summary_row, network_revision)},
    {.name = "throughput_job", .type = PCS_COLUMN_FIGURE, .is_optional = true, .companion = "network_revision",
     .offset = offsetof(struct pcs_summary_row, figures.throughput_job), .unit = "steps/s",
     .help = "speed of the whole job, from when the last rank leaves the warm-up"},
    DERIVED(step_time_s),
    DERIVED(goodput),
    {.name = "active_min", .type = PCS_COLUMN_FIGURE, .is_optional = true, .companion = "network_revision",
     .offset = offsetof(struct pcs_summary_row, figures.active_min), .unit = "ranks",
     .help = "the fewest ranks that were on time in a measured round"},
    {.name = "network", .type = PCS_COLUMN_LIST, .is_optional = true, .companion = "network_revision",
     .offset = offsetof(struct pcs_summary_row, network), .is_free_text = true},
    {.name = "staleness_mean_flushed", .type = PCS_COLUMN_FIGURE, .is_optional = true, .companion = "network_revision",
     .group = revised_columns, .offset = offsetof(struct pcs_summary_row, figures.staleness_mean_flushed), .unit = "steps",
     .help = "mean staleness if a closing round had taken the gradients that were left over"},
    {.name = PCS_METRICS_REVISION_COLUMN, .type = PCS_COLUMN_KNOWN, .is_optional = true, .companion = "network_revision",
     .group = revised_columns, .offset = offsetof(struct pcs_summary_row, metrics_revision)},
    LAST("on_time_share", on_time_share, NULL, NULL),
    LAST("staleness_p99", figures.staleness_p99, "steps", "99th percentile of the staleness"),
    LAST("words_per_step", figures.words_per_step, "words", "words that a step of a sparse kind costs, without bookkeeping and exact steps"),
    LAST("words_bound", figures.words_bound, "words", "published bound on words_per_step, for the intended k"),
    {.name = NULL},
};
/* clang-format on */

_Static_assert(sizeof all / sizeof *all == PCS_SUMMARY_COLUMNS + 1, "a figure has no column");
_Static_assert(PCS_SUMMARY_COLUMNS <= PCS_READ_COLUMNS_MAX, "a reader cannot take all columns");

void pcs_summary_columns(bool trains, struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1])
{
    for (size_t i = 0; i <= PCS_SUMMARY_COLUMNS; i++) {
        if (trains || !all[i].needs_training)
            *columns++ = all[i];
    }
}

int pcs_summary_column_number(const char *name)
{
    for (int i = 0; all[i].name; i++) {
        if (strcmp(all[i].name, name) == 0)
            return i;
    }
    return -1;
}

double pcs_summary_goodput(const struct pcs_summary_row *row)
{
    return pcs_goodput(row->ranks, pcs_job_steps_per_s(&row->figures), row->figures.counted_share);
}

/* Every rank outside the last update of parameter servers has one gradient left over. */
double pcs_summary_round_gradients(const struct pcs_summary_row *row)
{
    const struct pcs_kind_row *kind = pcs_kind_find(row->kind);
    const bool has_servers = kind && kind->carrier == PCS_CARRIER_SERVERS;

    return row->ranks - (has_servers ? row->figures.left_over : 0);
}

double pcs_summary_on_time_share(const struct pcs_summary_row *row)
{
    return row->figures.active_mean / pcs_summary_round_gradients(row);
}

int pcs_summary_csv(const struct pcs_summary_row *row, bool trains, FILE *out)
{
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];
    struct pcs_summary_row complete = *row;

    complete.step_time_s = pcs_job_step_s(&row->figures);
    complete.goodput = pcs_summary_goodput(row);
    complete.on_time_share = pcs_summary_on_time_share(row);
    pcs_summary_columns(trains, columns);
    return pcs_rows_header(columns, out) < 0 ? -1 : pcs_rows_write(columns, &complete, out);
}

bool pcs_summary_has_figures_of(const struct pcs_summary_row *a, const struct pcs_summary_row *b)
{
    for (const struct pcs_column *column = all; column->name; column++) {
        if (column->unit &&
            islessgreater(pcs_summary_value(a, column), pcs_summary_value(b, column)))
            return false;
    }
    return true;
}

double pcs_summary_value(const struct pcs_summary_row *row, const struct pcs_column *figure)
{
    return *(const double *)(const void *)((const char *)row + figure->offset);
}
