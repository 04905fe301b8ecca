/*
 * Checks that what was read are durations: complete, in one unit, no clock, and free of waiting.
 */
#include <math.h>
#include <string.h>

#include "workloads/import/logs/blocking.h"

/* Fewer rows or steps show no pattern. */
#define PATTERN_MIN 8
/* Seconds since 1970 are above this. */
#define DATE_S 1e9
/* Longer steps without a unit are probably not in seconds. */
#define LONG_STEP_S 100
/* A number that may be no time must not make up more of the own time than this on every rank. */
#define DOUBTFUL_SHARE_MAX 0.2
/* A timer around a call that is skipped shows less than this. */
#define IDLE_TIMER_S 1e-5

#define READ_AS_DURATIONS                                                                          \
    "and is read as durations. If it is a clock, replace its values by their differences."
#define EMPTY_METRIC "%s is empty in most steps, which can mean zero or not measured; fill it in"

/* A number that was cut has fewer decimals than all others, or is far smaller. */
static bool looks_cut(const struct pcs_sheet *sheet, int column)
{
    const size_t last = sheet->rows - 1;
    const int decimals = pcs_sheet_decimals(sheet, last, column);
    const double value = pcs_sheet_number(sheet, last, column);
    bool is_shorter = decimals >= 0, is_smaller = true;

    for (size_t row = 0; row < last; row++) {
        const int others = pcs_sheet_decimals(sheet, row, column);
        is_shorter &= others < 0 || others > decimals;
        is_smaller &= !(pcs_sheet_number(sheet, row, column) < 3 * value);
    }
    /* Where trailing zeros are omitted, one row in ten is a digit shorter. */
    if (last < 64 && decimals + 1 == pcs_sheet_decimals(sheet, 0, column) && decimals > 1)
        is_shorter = false;
    return !isnan(value) && (is_shorter || is_smaller);
}

/* A scenario keeps such a row, because its trace may have been typed. */
static void check_last_number(struct pcs_import *import, struct pcs_sheet *sheet, int column)
{
    if (!looks_cut(sheet, column))
        return;
    if (import->options->is_measured)
        sheet->cut_line = pcs_sheet_line(sheet, --sheet->rows);
    else if (!import->options->are_delays || pcs_sheet_number(sheet, sheet->rows - 1, column) > 0)
        pcs_import_warn(import,
                        "The last number (line %d) looks cut off, but is used. If it is complete, "
                        "end the file with a newline.",
                        pcs_sheet_line(sheet, sheet->rows - 1));
}

void pcs_log_check_end(struct pcs_logs *logs, struct pcs_log *log)
{
    struct pcs_sheet *sheet = log->sheet;
    const struct pcs_log_series *last = &log->series[log->series_n - 1];

    if (sheet->is_unterminated && sheet->rows >= PATTERN_MIN && last->metric >= 0 &&
        last->column == sheet->columns_n - 1 &&
        logs->metrics[last->metric].name.role != PCS_LOG_COMMUNICATION)
        check_last_number(logs->import, sheet, last->column);
    if (sheet->cut_line > 0 && logs->cut_n++ == 0)
        pcs_import_warn(
            logs->import,
            "The last line of %s (line %d) is cut off and is left out, like any other such line.",
            sheet->file, sheet->cut_line);
    if (sheet->message_line > 0 && logs->with_messages_n++ == 0)
        fprintf(logs->import->found, "left out: lines of text between the rows, first %s:%d\n",
                sheet->file, sheet->message_line);
}

/* A clock or a counter rises in almost every step; it may be reset in each epoch. Made-up times may
 * rise too, but only slowly. */
static bool rises_like_clock(const struct pcs_logs *logs, struct pcs_sum sum, bool may_be_made_up)
{
    const struct pcs_import *import = logs->import;
    const int *order = logs->step_order;
    double rises = 0, falls = 0, pairs = 0, lowest = INFINITY;
    bool triples = true;

    for (int rank = 0; rank < import->ranks.n; rank += import->ranks.n / 64 + 1) {
        double first = NAN, previous = NAN;
        for (int step = 0; step < import->steps.n; step++) {
            const double value =
                pcs_sum_at(logs, sum, (size_t)rank * (size_t)import->steps.n + (size_t)order[step]);
            if (isnan(value))
                continue;
            rises += value > previous;
            falls += value < previous;
            pairs += !isnan(previous);
            lowest = fmin(lowest, value);
            first = isnan(first) ? value : first;
            previous = value;
        }
        triples &= previous >= 3 * first;
    }
    if (may_be_made_up)
        return import->steps.n >= PATTERN_MIN && rises == pairs && (triples || lowest >= DATE_S);
    if (lowest >= DATE_S || (import->steps.n >= 4 && rises == pairs && triples))
        return true;
    if (import->steps.n < PATTERN_MIN || rises < PATTERN_MIN - 1)
        return false;
    return falls == 0 ? 5 * rises > pairs
                      : rises > 8 * falls && rises + falls == pairs &&
                            pcs_sum_describe(logs, sum).mean > 3 * lowest;
}

static bool is_clock(const struct pcs_logs *logs, struct pcs_sum sum)
{
    const struct pcs_import_options *options = logs->import->options;

    return rises_like_clock(logs, sum, !options->is_measured || options->times_are_own);
}

/* A scenario uses columns that would be set aside in a measured log. */
static void warn_of_possible_clocks(struct pcs_logs *logs)
{
    for (int i = -1; (i = pcs_next_metric(logs->own.plus | logs->own.minus, i)) >= 0;) {
        const struct pcs_sum column = pcs_sum_of(pcs_bit(i));
        if (rises_like_clock(logs, column, false) && !is_clock(logs, column))
            pcs_import_warn(logs->import, "%s keeps growing, " READ_AS_DURATIONS,
                            pcs_sum_format(logs, column));
    }
}

/* Files of different ranks may name the same time differently. */
static void merge_if_disjoint(struct pcs_logs *logs, int from, int into)
{
    struct pcs_log_metric *a = &logs->metrics[from], *b = &logs->metrics[into];
    const size_t steps = (size_t)logs->import->steps.n,
                 cells = steps * (size_t)logs->import->ranks.n;

    if (a->name.role != b->name.role || a->known == 0 || a->known + b->known > cells ||
        (a->has_unit != b->has_unit && a->unit_s != b->unit_s))
        return;
    for (size_t cell = 0; cell < cells; cell++) {
        if (!isnan(a->seconds[cell]) && !isnan(b->seconds[cell]))
            return;
    }
    for (size_t cell = 0; cell < cells; cell++)
        b->seconds[cell] = fmax(a->seconds[cell], b->seconds[cell]);
    b->known += a->known;
    pcs_metrics_set_aside(logs, pcs_bit(from), "used where the other name is absent");
}

/* A call such as MPI_File_write that at most half of the steps have counts as a checkpoint. */
static void drop_if_occasional(struct pcs_logs *logs, int i)
{
    const struct pcs_log_metric *metric = &logs->metrics[i];
    const size_t steps = (size_t)logs->import->steps.n, ranks = (size_t)logs->import->ranks.n;
    size_t used = 0;

    for (size_t step = 0; step < steps; step++) {
        size_t rank = 0;
        while (rank < ranks && !(metric->seconds[rank * steps + step] > IDLE_TIMER_S))
            rank++;
        used += rank < ranks;
    }
    if (2 * used > steps)
        return;
    pcs_metrics_set_aside(logs, pcs_bit(i), "occasional, like a checkpoint");
    if (used > 1 && pcs_log_has_word(metric->title, " read iread ")) /* One read is a restart. */
        pcs_import_warn(logs->import,
                        "%s is not counted. If it loads training data, add it with --column.",
                        metric->title);
}

static void drop_sparse_metrics(struct pcs_logs *logs)
{
    size_t most = 0;

    for (int i = -1; (i = pcs_next_metric(logs->active, i)) >= 0;) {
        if (logs->active != pcs_bit(i) && pcs_log_names_local_mpi_call(logs->metrics[i].title))
            drop_if_occasional(logs, i);
    }
    for (int i = -1; (i = pcs_next_metric(logs->active, i)) >= 0;) {
        for (int other = i; logs->n > 1 && (other = pcs_next_metric(logs->active, other)) >= 0;)
            merge_if_disjoint(logs, other, i);
        most = logs->metrics[i].known > most ? logs->metrics[i].known : most;
    }
    for (int i = -1; (i = pcs_next_metric(logs->active, i)) >= 0;) {
        if (2 * logs->metrics[i].known > most)
            continue;
        pcs_metrics_set_aside(logs, pcs_bit(i), "mostly empty");
        logs->sparse |= pcs_log_names_local_mpi_call(logs->metrics[i].title) ? 0 : pcs_bit(i);
    }
}

/* A scenario's trace may be made up, and grow on purpose. Dates are never durations. */
static bool keeps_growing_times(struct pcs_logs *logs, struct pcs_sum growing)
{
    if (logs->import->options->is_measured ||
        pcs_logs_cover_step(logs, logs->active & ~growing.plus) ||
        pcs_sum_describe(logs, growing).lowest >= DATE_S)
        return false;
    pcs_import_warn(logs->import, "%s grows in every step, " READ_AS_DURATIONS,
                    pcs_sum_format(logs, growing));
    return true;
}

/* What --column subtracts may be waiting, whatever its name, unless it is a clock as in t1-t0. */
static void classify_subtracted(struct pcs_logs *logs)
{
    for (int i = -1; (i = pcs_next_metric(logs->own.minus, i)) >= 0;) {
        enum pcs_log_role *role = &logs->metrics[i].name.role;
        if (*role == PCS_LOG_OTHER || *role == PCS_LOG_UNKNOWN)
            *role = is_clock(logs, pcs_sum_of(pcs_bit(i))) ? PCS_LOG_ASIDE : PCS_LOG_UNKNOWN;
    }
}

int pcs_logs_check_metrics(struct pcs_logs *logs)
{
    const bool is_chosen = logs->import->options->column;
    struct pcs_sum clock = {0};
    uint64_t growing = 0;

    logs->step_order = pcs_import_order_steps(logs->import);
    if (!logs->step_order)
        return pcs_import_refuse_memory(logs->import);
    for (int i = 0; i < logs->metrics_n; i++) {
        logs->active |= pcs_bit(i);
        if (!is_chosen && logs->metrics[i].known > 0 && is_clock(logs, pcs_sum_of(pcs_bit(i))))
            growing |= pcs_bit(i);
    }
    for (int i = logs->metrics_n; i-- > 0;) { /* Of several, the first can be kept. */
        if (!(growing & pcs_bit(i)) || keeps_growing_times(logs, pcs_sum_of(pcs_bit(i))))
            continue;
        clock.plus = pcs_bit(i);
        pcs_metrics_set_aside(logs, clock.plus, "a clock or a counter");
    }
    classify_subtracted(logs);
    if (!is_chosen)
        drop_sparse_metrics(logs);
    else if (is_clock(logs, logs->own))
        clock = logs->own;
    if (!logs->active || (is_chosen && clock.plus))
        return pcs_import_refuse_all(logs->import,
                                     "times grow from step to step on all ranks, as a clock does "
                                     "(%s), expected how long each step took",
                                     pcs_sum_format(logs, clock));
    return 0;
}

/* A column that is mostly empty matters if it would have been added or subtracted. */
static int check_sparse_metrics(struct pcs_logs *logs)
{
    const bool is_whole = logs->own.plus & pcs_metrics_with_role(logs, PCS_LOG_WHOLE);

    for (int i = -1; (i = pcs_next_metric(logs->sparse, i)) >= 0;) {
        const enum pcs_log_role role = logs->metrics[i].name.role;
        if (is_whole ? role != PCS_LOG_COMMUNICATION
                     : role < PCS_LOG_COMPUTE || role > PCS_LOG_PART)
            continue;
        if (pcs_logs_disprove(logs, logs->own))
            return pcs_import_refuse_all(logs->import, EMPTY_METRIC, logs->metrics[i].title);
        return pcs_import_refuse_all(logs->import,
                                     EMPTY_METRIC ", or do without it with --column '%s'",
                                     logs->metrics[i].title, pcs_sum_format(logs, logs->own));
    }
    return 0;
}

static int check_units(struct pcs_logs *logs)
{
    const uint64_t used = logs->own.plus | logs->own.minus;
    const struct pcs_metric_units units = pcs_metrics_find_units(logs, used);

    for (int i = -1; (i = pcs_next_metric(used, i)) >= 0;) {
        const struct pcs_log_metric *metric = &logs->metrics[i];
        if (metric->name.role == PCS_LOG_NO_TIME)
            pcs_import_warn(
                logs->import,
                "%s is taken as a time, although its name suggests a rate or another quantity.",
                metric->title);
    }
    if (units.bare && units.scaled)
        return pcs_import_refuse_all(
            logs->import,
            "%s has no unit, and can be in seconds or in the unit of %s; choose with --unit",
            units.bare, units.scaled);
    const double mean = units.bare ? pcs_sum_describe(logs, logs->own).mean : 0;
    if (mean > LONG_STEP_S)
        pcs_import_warn(logs->import,
                        "The times have no unit, and a step takes %.4g s; if these are not "
                        "seconds, say --unit ms.",
                        mean);
    return 0;
}

/* "data 0.15" is neither a count nor a load average. */
static bool looks_like_timer(const struct pcs_logs *logs, int metric)
{
    bool has_fraction = false;

    if (!pcs_log_names_phase(logs->metrics[metric].title))
        return false;
    struct pcs_delay_table *table =
        pcs_sum_sample(logs, pcs_sum_of(pcs_bit(metric)), pcs_bit(metric));
    for (size_t i = 0; table && i < (size_t)table->ranks * table->steps; i++)
        has_fraction |= table->values[i] > floor(table->values[i]);
    pcs_delay_table_destroy(table);
    return has_fraction;
}

/* Where the other times have a unit, "load 3.10" may be no time, unless the step needs it. */
static int check_bare_words(struct pcs_logs *logs)
{
    const struct pcs_sum own = logs->own;

    if (logs->import->options->column || !pcs_metrics_find_units(logs, own.plus).stated)
        return 0;
    for (int i = -1; (i = pcs_next_metric(own.plus & ~logs->disjoint, i)) >= 0;) {
        const struct pcs_sum without = pcs_sum_minus(own, pcs_bit(i));
        if (logs->metrics[i].has_unit || pcs_log_names_time(logs->metrics[i].title) ||
            !pcs_logs_cover_step(logs, without.plus))
            continue;
        const struct pcs_sum_figures figures = pcs_sum_describe(logs, pcs_sum_of(pcs_bit(i)));
        const double own_s = pcs_sum_describe(logs, own).mean;
        const bool is_grave =
            figures.lowest > DOUBTFUL_SHARE_MAX * own_s && !looks_like_timer(logs, i);
        if (figures.highest > PCS_NEGLIGIBLE * own_s &&
            pcs_logs_doubt(logs, is_grave, pcs_bit(i),
                           "has no unit, unlike the other times, and may be no time", without) < 0)
            return -1;
    }
    return 0;
}

/* If a slow phase is not timed, the timed phases wait for it, and the straggler looks fastest. The
 * signs are an unused data time that levels the step, or a level step beside times whose outliers
 * are fast ones. */
static void check_hidden_waiting(struct pcs_logs *logs)
{
    const uint64_t data = pcs_metrics_with_role(logs, PCS_LOG_DATA);
    const int whole =
        pcs_next_metric(pcs_metrics_with_role(logs, PCS_LOG_WHOLE) & ~logs->own.plus, -1);
    struct pcs_sum step = {logs->own.plus | data, logs->own.minus};
    const uint64_t used =
        logs->import->options->column ? logs->own.plus | logs->own.minus : logs->active;

    if ((pcs_metrics_with_role(logs, PCS_LOG_COMMUNICATION) & used) || (data & logs->own.plus) ||
        (!data && whole < 0))
        return;
    if (!data) {
        const struct pcs_sum_figures own = pcs_sum_describe(logs, logs->own);
        if (!(own.mean - own.lowest > 1.5 * (own.highest - own.mean)) &&
            pcs_metrics_with_role(logs, PCS_LOG_COMPUTE))
            return;
        if (own.highest - own.mean > 1.1 * (own.mean - own.lowest))
            return;
        step = pcs_sum_of(pcs_bit(whole));
    }
    if (!pcs_sum_is_level(logs, step, logs->own))
        return;
    logs->import->shows_waiting = true;
    fprintf(logs->import->found,
            "%s is equal on all ranks and no communication is logged, so %s probably includes "
            "the wait for the slowest rank\n",
            pcs_sum_format(logs, step), pcs_sum_format(logs, logs->own));
}

/* Names can suggest that the times are not those of whole steps, where the values cannot tell. */
static void check_names(struct pcs_logs *logs)
{
    const struct pcs_log *log = &logs->logs[0];
    const char *file =
        strrchr(log->sheet->file, '/') ? strrchr(log->sheet->file, '/') : log->sheet->file;

    if (log->keys[PCS_LOG_STEP] < 0 && log->keys[PCS_LOG_EPOCH] >= 0 &&
        pcs_log_survey(log->sheet, log->keys[PCS_LOG_EPOCH]).distinct == logs->import->steps.n)
        pcs_import_warn(logs->import, "The log has one time per epoch, which is taken as one step. "
                                      "Such sums hide stragglers that change from step to step.");
    if (logs->import->options->column)
        return;
    if ((log->is_unnamed || log->is_wide || log->has_step_columns) && logs->titles.n == 1 &&
        pcs_log_has_word(file, " loss losses accuracy throughput speed memory "))
        pcs_import_warn(
            logs->import,
            "The values are taken as times, although the name %s suggests another quantity.",
            log->sheet->file);
    for (int i = 0; i < logs->titles.n && (logs->own.plus & pcs_metrics_of_work(logs)); i++) {
        const char *title = pcs_dictionary_key(&logs->titles, i);
        if (pcs_log_name_read(title).role == PCS_LOG_ASIDE &&
            pcs_log_has_word(title, " checkpoint ckpt save "))
            pcs_import_warn(
                logs->import,
                "%s is not counted. If the other ranks wait for it, add it with --column.", title);
    }
}

int pcs_logs_check_own_time(struct pcs_logs *logs)
{
    if (!logs->own.plus)
        return pcs_import_refuse_all(
            logs->import,
            "--column names a column that is about no rank; expected a time that each rank has");
    if (check_sparse_metrics(logs) < 0 || check_units(logs) < 0 || check_bare_words(logs) < 0)
        return -1;
    check_names(logs);
    if (!logs->import->options->is_measured)
        warn_of_possible_clocks(logs);
    return pcs_logs_check_reading(logs);
}

int pcs_logs_take_own_time(struct pcs_logs *logs)
{
    struct pcs_import *import = logs->import;
    const int first = pcs_next_metric(logs->own.plus, -1);
    size_t zeros = 0;

    check_hidden_waiting(logs);
    for (int cell = 0; cell < import->ranks.n * import->steps.n; cell++) {
        const double seconds = pcs_sum_at(logs, logs->own, (size_t)cell);
        if (seconds < -1e-12)
            return pcs_import_refuse_all(
                import, "%s is negative in step %.15g of rank %s, expected a duration",
                pcs_sum_format(logs, logs->own),
                ((const struct pcs_import_step *)pcs_dictionary_key(&import->steps,
                                                                    cell % import->steps.n))
                    ->number,
                (const char *)pcs_dictionary_key(&import->ranks, cell / import->steps.n));
        logs->metrics[first].seconds[cell] = fabs(seconds);
        zeros += seconds == 0;
    }
    if (zeros > 0 && !import->options->are_delays)
        pcs_import_warn(
            import, "%zu of the times %s 0 s; a line may be cut off, or a timer may not have run.",
            zeros, zeros == 1 ? "is" : "are");
    import->seconds = logs->metrics[first].seconds;
    logs->metrics[first].seconds = NULL;
    return logs->arrivals ? pcs_blocking_add_untimed_work(logs) : 0;
}
