#include "analysis/report/view_figures.h"

#include <math.h>
#include <string.h>

#include "analysis/time_text.h"

static const struct {
    const char *metric, *heading;
} figures[PCS_VIEW_FIGURES_N] = {
    [PCS_VIEW_STEP] = {"throughput_steps_per_s", "a step takes"},
    [PCS_VIEW_CALL] = {"latency_mean_s", "a call takes"},
    [PCS_VIEW_ON_TIME] = {"active_mean", "gradients on time"},
    [PCS_VIEW_AGE] = {"staleness_mean", "late on average"},
    [PCS_VIEW_LOSS] = {"loss_final", "loss at the end"},
    [PCS_VIEW_GOODPUT] = {"goodput", "goodput"},
    [PCS_VIEW_TARGET] = {"time_to_target_s", "time to the target loss"},
    [PCS_VIEW_MISSED] = {"target_missed", "missed it"},
};

const char *pcs_view_heading(enum pcs_view_figure figure)
{
    return figures[figure].heading;
}

struct pcs_estimate pcs_view_value(const struct pcs_report *report,
                                   const struct pcs_report_group *group,
                                   enum pcs_view_figure figure)
{
    if (!group)
        return (struct pcs_estimate){NAN, NAN, NAN};
    const struct pcs_metric *metric = pcs_metrics_find(&group->metrics, figures[figure].metric);
    const double ranks = pcs_report_common(report, group).ranks;

    if (!metric || (figure == PCS_VIEW_ON_TIME && ranks == 0))
        return (struct pcs_estimate){NAN, NAN, NAN};
    const struct pcs_interval *interval = &metric->interval;
    if (figure == PCS_VIEW_STEP && !(interval->low > 0)) /* The step time has no upper bound. */
        return (struct pcs_estimate){metric->value > 0 ? 1 / metric->value : (double)NAN, NAN, NAN};
    if (figure == PCS_VIEW_STEP)
        return (struct pcs_estimate){1 / metric->value, 1 / interval->high, 1 / interval->low};
    const double one = figure == PCS_VIEW_ON_TIME ? ranks : 1;
    return (struct pcs_estimate){metric->value / one, interval->low / one, interval->high / one};
}

void pcs_view_text(double value, enum pcs_view_figure figure, char text[PCS_VIEW_TEXT_SIZE])
{
    char time[PCS_TIME_TEXT_SIZE];

    if (isnan(value)) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "-");
    } else if (figure == PCS_VIEW_ON_TIME) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%.*f %%", value < 0.0995, 100 * value);
    } else if (figure == PCS_VIEW_AGE) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "%.*f steps", value < 9.95, value);
    } else if (figure == PCS_VIEW_LOSS && isinf(value)) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, "infinite");
    } else if (figure == PCS_VIEW_LOSS || figure == PCS_VIEW_GOODPUT || figure == PCS_VIEW_MISSED) {
        snprintf(text, PCS_VIEW_TEXT_SIZE, value < 999.5 || value >= 1e7 ? "%.3g%s" : "%.0f%s",
                 value, figure == PCS_VIEW_GOODPUT ? " gradients/s" : "");
    } else {
        const struct pcs_time_unit unit = pcs_time_unit(value);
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

void pcs_view_cell(const struct pcs_report *report, const struct pcs_report_group *group,
                   enum pcs_view_figure figure, char text[PCS_VIEW_TEXT_SIZE])
{
    const struct pcs_estimate value = pcs_view_value(report, group, figure);
    char interval[PCS_VIEW_TEXT_SIZE];

    pcs_view_text(value.mean, figure, text);
    const size_t length = strlen(text);
    if (group && figure == PCS_VIEW_MISSED && !isnan(value.mean))
        snprintf(text + length, PCS_VIEW_TEXT_SIZE - length, " of %d", group->members_n);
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
