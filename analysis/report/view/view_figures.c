#include "analysis/report/view/view_figures.h"

#include <math.h>
#include <string.h>

#include "analysis/figure_text.h"
#include "analysis/time_text.h"

static const struct {
    const char *metric, *heading;
} figures[PCS_VIEW_FIGURES_N] = {
    [PCS_VIEW_STEP] = {"step_time_s", "step time"},
    [PCS_VIEW_CALL] = {"latency_mean_s", "call latency"},
    [PCS_VIEW_ON_TIME] = {"on_time_share", "on time"},
    [PCS_VIEW_AGE] = {"staleness_mean", "staleness"},
    [PCS_VIEW_AGE_MAX] = {"staleness_max", "max"},
    [PCS_VIEW_GOODPUT] = {"goodput", "goodput"},
    [PCS_VIEW_LOSS] = {"loss_final", "final loss"},
    [PCS_VIEW_TARGET] = {"time_to_target_s", "time to the target loss"},
    [PCS_VIEW_MISSED] = {"target_missed", "missed it"},
    [PCS_VIEW_SPEEDUP] = {NULL, "speedup"},
    [PCS_VIEW_INTERVAL] = {NULL, "95 % interval"},
    [PCS_VIEW_BYTES] = {"bytes_sent", "bytes sent"},
    [PCS_VIEW_WORDS] = {"words_per_step", "words"},
    [PCS_VIEW_BOUND] = {"words_bound", "bound"},
};

const char *pcs_view_heading(const struct pcs_speedup_basis *basis, enum pcs_view_figure figure)
{
    if (figure == PCS_VIEW_SPEEDUP && basis->subject != PCS_SPEEDUP_GOODPUT)
        return basis->subject == PCS_SPEEDUP_LATENCY ? "latency speedup" : "speedup to target";
    return figures[figure].heading;
}

struct pcs_estimate pcs_view_value(const struct pcs_report *report,
                                   const struct pcs_speedup_basis *basis,
                                   const struct pcs_report_group *group,
                                   enum pcs_view_figure figure)
{
    const bool is_speedup = !figures[figure].metric;
    const struct pcs_metric *metric =
        pcs_metrics_find(&group->metrics, is_speedup ? basis->metric : figures[figure].metric);

    if (figure == PCS_VIEW_SPEEDUP && pcs_report_is_baseline(report, group))
        return (struct pcs_estimate){pcs_baseline_speedup(group, basis->metric), NAN, NAN};
    if (!metric || (figure == PCS_VIEW_INTERVAL && isnan(metric->interval.low)) ||
        (is_speedup && pcs_report_caveats(report, group, PCS_CAVEAT_VOIDING)))
        return (struct pcs_estimate){NAN, NAN, NAN};
    return (struct pcs_estimate){metric->value, metric->interval.low, metric->interval.high};
}

/** @return the decimals that give a number from 1 on three significant digits */
static int decimals_of(double value)
{
    return value < 9.995 ? 2 : value < 99.95 ? 1 : 0;
}

void pcs_view_text(double value, enum pcs_view_figure figure, char text[PCS_VIEW_TEXT_SIZE])
{
    char time[PCS_TIME_TEXT_SIZE];

    if (isnan(value)) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "-");
    } else if (figure == PCS_VIEW_BYTES) {
        pcs_figure_rough_bytes(value, text);
    } else if (figure == PCS_VIEW_ON_TIME) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%.*f %%", value < 0.0995, 100 * value);
    } else if (figure == PCS_VIEW_AGE || figure >= PCS_VIEW_SPEEDUP) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%.*f", decimals_of(value), value);
    } else if (figure == PCS_VIEW_LOSS && isinf(value)) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "infinite");
    } else if (figure == PCS_VIEW_LOSS || figure == PCS_VIEW_GOODPUT || figure == PCS_VIEW_MISSED ||
               figure == PCS_VIEW_AGE_MAX) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, value < 999.5 || value >= 1e7 ? "%.3g" : "%.0f", value);
    } else {
        struct pcs_time_unit unit = pcs_time_unit(value);
        unit.digits = value > 0 ? decimals_of(value / unit.seconds) : 0;
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%s", pcs_time_text(&unit, value, time));
    }
}

void pcs_view_range_text(double low, double high, enum pcs_view_figure figure,
                         char text[PCS_VIEW_TEXT_SIZE])
{
    char from[PCS_VIEW_TEXT_SIZE], to[PCS_VIEW_TEXT_SIZE];

    pcs_view_text(low, figure, from);
    pcs_view_text(high, figure, to);
    char *unit = strchr(from, ' '), *other = strchr(to, ' ');
    if (strcmp(from, to) == 0) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%s", to);
        return;
    }
    if (unit && other && strcmp(unit, other) == 0)
        *unit = '\0';
    stpcpy(stpcpy(stpcpy(text, from), " to "), to);
}

void pcs_view_cell(const struct pcs_report *report, const struct pcs_speedup_basis *basis,
                   const struct pcs_report_group *group, enum pcs_view_figure figure,
                   char text[PCS_VIEW_TEXT_SIZE])
{
    const struct pcs_estimate value = pcs_view_value(report, basis, group, figure);
    char interval[PCS_VIEW_TEXT_SIZE];

    pcs_view_text(value.mean, figure, text);
    const size_t length = strlen(text);
    if (figure == PCS_VIEW_SPEEDUP && isnan(value.mean) &&
        pcs_metrics_find(&group->metrics, basis->metric))
        snprintf(text, PCS_VIEW_TEXT_SIZE, "cannot tell");
    if (figure == PCS_VIEW_SPEEDUP && !isnan(value.mean) && group->with_other_buckets)
        snprintf(text + length, PCS_VIEW_TEXT_SIZE - length, "*");
    if (figure == PCS_VIEW_INTERVAL)
        pcs_view_range_text(value.low, value.high, figure, text);
    if (figure == PCS_VIEW_MISSED && !isnan(value.mean))
        snprintf(text + length, PCS_VIEW_TEXT_SIZE - length, " of %d", group->members_n);
    if (figure == PCS_VIEW_BYTES && !isnan(value.mean) && report->has_unequal_steps) {
        const double steps = round(pcs_report_mean_steps(report, group));
        snprintf(text + length, PCS_VIEW_TEXT_SIZE - length, " in %.0f step%s", steps,
                 steps == 1 ? "" : "s");
    }
    if (figure == PCS_VIEW_TARGET && !isnan(value.low)) {
        /* With two or three seeds, Student's t can reach below zero. */
        if (value.low > 0)
            pcs_view_range_text(value.low, value.high, figure, interval);
        else
            pcs_view_text(value.high, figure, interval);
        snprintf(text + length, PCS_VIEW_TEXT_SIZE - length, " (%s%s)",
                 value.low > 0 ? "" : "0 to ", interval);
    }
}
