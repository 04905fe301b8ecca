/*
 * The sentences of a report: which kind is faster, or between what the figures lie.
 */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "analysis/finding/goodput.h"
#include "analysis/report/view/report_view.h"
#include "analysis/results/run_servers.h"
#include "sim/kinds/kinds.h"

/* A kind that is faster by less is not worth the trouble. */
#define FASTER_MIN (1 + PCS_GAIN_MIN)
/* Letters that two settings may take in a headline. */
#define PLACES_MAX 60

/** Values of several groups, and the groups that have the ends. */
struct range {
    double low, high;
    const struct pcs_report_group *lowest, *highest;
    int n;
};

static void widen(struct range *range, double value, const struct pcs_report_group *group)
{
    if (isnan(value))
        return;
    range->n++;
    if (!range->lowest || value < range->low) {
        range->low = value;
        range->lowest = group;
    }
    if (!range->highest || value > range->high) {
        range->high = value;
        range->highest = group;
    }
}

/** @param kind  of the groups that count; NULL: all */
static struct range range_of(const struct pcs_report *report, enum pcs_view_figure figure,
                             const char *kind)
{
    struct range range = {.low = NAN, .high = NAN};

    for (int i = 0; i < report->groups_n; i++) {
        const struct pcs_report_group *group = &report->groups[i];
        if (!kind || strcmp(pcs_report_common(report, group).kind, kind) == 0)
            widen(&range, pcs_view_value(report, NULL, group, figure).mean, group);
    }
    return range;
}

static void range_text(const struct range *range, enum pcs_view_figure figure,
                       char text[PCS_VIEW_TEXT_SIZE])
{
    pcs_view_range_text(range->low, range->high, figure, text);
}

static const char *staleness_unit(const struct pcs_report *report, const struct range *range)
{
    const bool low_in_updates =
        pcs_run_update_gradients(&report->runs[range->lowest->members[0]]) > 0;
    const bool high_in_updates =
        pcs_run_update_gradients(&report->runs[range->highest->members[0]]) > 0;

    if (low_in_updates != high_in_updates && range->low > 0)
        return "steps (updates for parameter-server)";
    return high_in_updates ? "updates" : "steps";
}

/** What not waiting costs. @param kind  of the groups that count; NULL: all */
static void say_on_time(const struct pcs_report *report, const char *kind, struct pcs_string *text)
{
    const struct range on_time = range_of(report, PCS_VIEW_ON_TIME, kind);
    const struct range age = range_of(report, PCS_VIEW_AGE, kind);
    char shares[PCS_VIEW_TEXT_SIZE], ages[PCS_VIEW_TEXT_SIZE];

    range_text(&on_time, PCS_VIEW_ON_TIME, shares);
    range_text(&age, PCS_VIEW_AGE, ages);
    if (!on_time.lowest)
        return;
    if (on_time.low > 0.9995 && age.high >= 0.05) /* Rounds are held only every few steps. */
        pcs_string_set(
            text,
            "No rank misses a round; gradients wait for the next round for %s steps on average.",
            ages);
    else if (on_time.low > 0.9995)
        pcs_string_set(text, "All gradients are on time.");
    else if (!age.lowest)
        pcs_string_set(text, "Gradients on time: %s.", shares);
    else
        pcs_string_set(text, "Gradients on time: %s; mean staleness: %s %s.", shares, ages,
                       staleness_unit(report, &age));
}

/* ---- one setting -------------------------------------------------------------------------- */

/** The table has all other figures, so the headline does not repeat them. */
static void say_one(const struct pcs_report *report, struct pcs_report_view *view)
{
    const struct pcs_report_group *group = &report->groups[0];
    const struct pcs_metric *idle = pcs_metrics_find(&group->metrics, "idle_fraction");
    const struct pcs_estimate step = pcs_view_value(report, NULL, group, PCS_VIEW_STEP);
    char text[PCS_VIEW_TEXT_SIZE];

    if (!pcs_metrics_find(&group->metrics, "latency_mean_s")) {
        pcs_string_set(&view->headline, "No step was measured");
    } else if (!idle) {
        pcs_string_set(&view->headline, "The steps take no time");
    } else {
        pcs_view_text(idle->value, PCS_VIEW_ON_TIME, text);
        pcs_string_set(&view->emphasis, "%s", text);
        pcs_string_set(&view->headline, "Ranks wait and communicate for %s of the time", text);
    }
    if (isnan(step.low))
        return;
    /* With two or three seeds, Student's t can reach below zero. */
    pcs_view_range_text(fmax(step.low, 0), step.high, PCS_VIEW_STEP, text);
    pcs_string_set(&view->certainty, "95 %% interval of the step time: %s. ", text);
}

/* ---- a kind against the baseline ---------------------------------------------------------- */

/** How a headline words a gain. A table of step times has a headline on goodput. */
struct wording {
    const char *percent, *times; /* follow the number */
    const char *no_gain;         /* completes "no other kind" */
};

static struct wording wording_of(enum pcs_view_figure figure)
{
    if (figure == PCS_VIEW_CALL)
        return (struct wording){"% faster", "times as fast", "makes calls 5 % faster"};
    if (figure == PCS_VIEW_TARGET)
        return (struct wording){"% faster", "times as fast", "reaches the target loss 5 % faster"};
    return (struct wording){"% more goodput", "times as much goodput", "gives 5 % more goodput"};
}

static bool is_void(const struct pcs_report *report, const struct pcs_report_group *group)
{
    return pcs_report_caveats(report, group, PCS_CAVEAT_VOIDING) != 0;
}

/** @return NULL without a speed-up, or if a caveat leaves it without meaning */
static const struct pcs_metric *speedup_of(const struct pcs_report *report,
                                           const struct pcs_report_view *view,
                                           const struct pcs_report_group *group)
{
    return is_void(report, group) ? NULL : pcs_metrics_find(&group->metrics, view->basis.metric);
}

/** @return 1 where there is no evidence of a difference; NAN without a speed-up */
static double speedup(const struct pcs_report *report, const struct pcs_report_view *view,
                      const struct pcs_report_group *group)
{
    const struct pcs_metric *metric = speedup_of(report, view, group);

    if (!metric)
        return (double)NAN;
    return metric->interval.low <= 1 && metric->interval.high >= 1 ? 1 : metric->value;
}

/** @p value with two digits */
static void two_digits(double value, char text[32])
{
    const double last = value > 0 ? pow(10, floor(log10(value)) - 1) : 1;

    snprintf(text, 32, "%.10g", round(value / last) * last);
}

/** "30 % more goodput", "12 to 62 times as fast". */
static void faster_text(const struct range *range, enum pcs_view_figure figure,
                        char text[PCS_VIEW_TEXT_SIZE])
{
    const bool is_times = range->high >= 2;
    const double low = is_times ? range->low : 100 * (range->low - 1);
    char from[32], to[32];

    two_digits(low, from);
    two_digits(is_times ? range->high : 100 * (range->high - 1), to);
    const bool is_range = low < 0.5 || strcmp(from, to) != 0;
    snprintf(text, PCS_VIEW_TEXT_SIZE, "%s%s%s %s",
             low < 0.5  ? "up"
             : is_range ? from
                        : "",
             is_range ? " to " : "", to,
             is_times ? wording_of(figure).times : wording_of(figure).percent);
}

static void say_cannot_tell(const struct pcs_report *report, struct pcs_report_view *view,
                            const struct pcs_report_group *group)
{
    pcs_string_set(&view->emphasis, "Cannot tell");
    pcs_string_set(&view->headline, "Cannot tell whether %s is faster than %s",
                   pcs_report_common(report, group).kind, report->baseline);
}

/** A kind may look faster although the seeds are too few to show it. @return whether one does */
static bool say_undecided(const struct pcs_report *report, struct pcs_report_view *view)
{
    struct range means = {.low = NAN};

    for (int i = 0; i < report->groups_n; i++) {
        const struct pcs_metric *metric = speedup_of(report, view, &report->groups[i]);
        if (metric)
            widen(&means, metric->value, &report->groups[i]);
    }
    if (means.high < FASTER_MIN)
        return false;
    say_cannot_tell(report, view, means.highest);
    pcs_string_set(
        &view->price,
        "Its speedup is %.2f, but the 95 %% interval includes 1. Run more seeds or steps.",
        means.high);
    return true;
}

/** A kind may look faster although a caveat voids its gain. @return whether one does */
static bool say_voided(const struct pcs_report *report, struct pcs_report_view *view)
{
    const char *name = view->figure == PCS_VIEW_CALL ? "speedup_latency" : "speedup_throughput";
    struct range seeming = {.low = NAN};

    for (int i = 0; i < report->groups_n; i++) {
        const struct pcs_metric *metric = pcs_metrics_find(&report->groups[i].metrics, name);
        if (metric && is_void(report, &report->groups[i]))
            widen(&seeming, metric->value, &report->groups[i]);
    }
    if (seeming.high < FASTER_MIN)
        return false;
    say_cannot_tell(report, view, seeming.highest);
    return true;
}

/** Without any speedup, a range of times would invite the comparison that was refused. */
static bool say_unpaired(const struct pcs_report *report, struct pcs_report_view *view)
{
    for (int i = 0; i < report->groups_n; i++) {
        if (pcs_report_caveats(report, &report->groups[i], PCS_CAVEAT_VOIDING) &
            PCS_CAVEAT_BIT(PCS_CAVEAT_NO_BASELINE)) {
            say_cannot_tell(report, view, &report->groups[i]);
            return true;
        }
    }
    return false;
}

/** @return whether there are speed-ups */
static bool say_faster(const struct pcs_report *report, struct pcs_report_view *view)
{
    struct range all = {.low = NAN}, own = {.low = NAN};

    for (int i = 0; i < report->groups_n; i++)
        widen(&all, speedup(report, view, &report->groups[i]), &report->groups[i]);
    if (all.high < FASTER_MIN && (say_undecided(report, view) || say_voided(report, view)))
        return true;
    if (!all.highest)
        return say_unpaired(report, view);
    const char *kind = pcs_report_common(report, all.highest).kind;
    const struct pcs_kind_row *row = pcs_kind_find(kind);
    for (int i = 0; i < report->groups_n; i++) {
        if (strcmp(pcs_report_common(report, &report->groups[i]).kind, kind) == 0)
            widen(&own, speedup(report, view, &report->groups[i]), &report->groups[i]);
    }
    if (all.high < FASTER_MIN) {
        pcs_string_set(&view->emphasis, "Keep %s", report->baseline);
        pcs_string_set(&view->headline, "Keep %s: no other kind %s", report->baseline,
                       wording_of(view->figure).no_gain);
        return true;
    }
    view->best = all.highest;
    char gain[PCS_VIEW_TEXT_SIZE];
    faster_text(&own, view->figure, gain);
    pcs_string_set(&view->emphasis, "%s", gain);
    const char *than = own.high >= 2 ? "as" : "than";
    if (view->figure != PCS_VIEW_CALL)
        pcs_string_set(&view->headline, "%s %s %s %s %s", kind,
                       view->figure == PCS_VIEW_TARGET ? "reaches the target loss" : "gives", gain,
                       than, report->baseline);
    else
        pcs_string_set(&view->headline, "Calls are %s with %s %s with %s", gain, kind, than,
                       report->baseline);
    say_on_time(report, kind, &view->price);
    const struct pcs_interval *interval = &speedup_of(report, view, all.highest)->interval;
    char ends[PCS_VIEW_TEXT_SIZE] = "";
    if (own.lowest == own.highest && !isnan(interval->low))
        faster_text(&(struct range){.low = interval->low, .high = interval->high}, view->figure,
                    ends);
    pcs_string_set(&view->certainty, "%s%s%s%s%s%s%s", *ends ? "95 % interval: " : "", ends,
                   *ends ? ". " : "", row ? kind : "", row ? ": " : "", row ? row->help : "",
                   row ? ". " : "");
    return true;
}

/* ---- several settings --------------------------------------------------------------------- */

static const char *subject_of(enum pcs_view_figure figure)
{
    return figure == PCS_VIEW_TARGET    ? "The target loss is reached after"
           : figure == PCS_VIEW_GOODPUT ? "Goodput is"
           : figure == PCS_VIEW_CALL    ? "The call latency is"
                                        : "The step time is";
}

static void say_range(const struct pcs_report *report, struct pcs_report_view *view)
{
    const char *subject = subject_of(view->figure);
    const struct range range = range_of(report, view->figure, NULL);

    if (!range.lowest) {
        pcs_string_set(&view->headline, "%d runs", report->runs_n);
        return;
    }
    view->best = view->figure == PCS_VIEW_GOODPUT ? range.highest : range.lowest;
    char values[PCS_VIEW_TEXT_SIZE];
    range_text(&range, view->figure, values);
    if (view->figure == PCS_VIEW_GOODPUT)
        snprintf(strchr(values, '\0'), sizeof values - strlen(values), " gradients/s");
    pcs_string_set(&view->emphasis, "%s", values);
    const char *least = pcs_view_place(report, view, range.lowest);
    const char *most = pcs_view_place(report, view, range.highest);
    if (range.high < FASTER_MIN * range.low && range.n == report->groups_n)
        pcs_string_set(&view->headline, "%s %s in all %d settings", subject, values, range.n);
    else if (range.high < FASTER_MIN * range.low)
        pcs_string_set(&view->headline, "%s %s in %d of %d settings", subject, values, range.n,
                       report->groups_n);
    else if (strlen(least) + strlen(most) > PLACES_MAX)
        pcs_string_set(&view->headline, "%s %s, by the setting", subject, values);
    else {
        pcs_string_set(&view->headline, "%s %s: least with %s; most with %s", subject, values,
                       least, most);
    }
    say_on_time(report, NULL, &view->price);
}

/* A difference between the runs may come from their data alone, so there is no verdict. */
static void say_incomparable(const struct pcs_report *report, struct pcs_report_view *view)
{
    pcs_string_set(&view->emphasis, "Cannot tell");
    pcs_string_set(&view->headline, "Cannot tell %s",
                   report->groups_n > 1 ? "which setting is faster" : "how long a step takes");
}

void pcs_report_view_say(const struct pcs_report *report, struct pcs_report_view *view)
{
    int seeds = report->groups[0].members_n;

    if (report->data != PCS_DATA_SAME)
        say_incomparable(report, view);
    else if (report->groups_n == 1)
        say_one(report, view);
    else if (!say_faster(report, view))
        say_range(report, view);
    for (int i = 1; i < report->groups_n; i++)
        seeds = report->groups[i].members_n < seeds ? report->groups[i].members_n : seeds;
    if (seeds > 1)
        pcs_string_add(&view->certainty, "Means over %d%s runs.", seeds,
                       report->runs_n > seeds * report->groups_n ? " or more" : "");
    else if (report->runs_n > report->groups_n)
        pcs_string_add(&view->certainty, "Some settings have only one run.");
    else
        pcs_string_add(&view->certainty, "One run%s.", report->groups_n > 1 ? " of each" : "");
}
