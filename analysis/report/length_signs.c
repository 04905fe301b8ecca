#include "analysis/report/length_signs.h"

#include "analysis/results/run_servers.h"
#include "analysis/results/scenario_values.h"
#include "analysis/results/stated_chance.h"
#include "sim/migrate/rows.h"

/** A run stores short-run for its gap unless a lasting straggler made it. */
static bool is_gap_by_chance(const struct pcs_run *run)
{
    if (pcs_run_has_equal_ranks(run))
        return true;
    if (pcs_has_former_metrics(run->summary.metrics_revision))
        return !(run->caveats & PCS_CAVEAT_BIT(PCS_CAVEAT_SLOWEST_RANK)) &&
               !pcs_run_has_model(run, "slow-rank");
    return run->caveats &
           (PCS_CAVEAT_BIT(PCS_CAVEAT_SHORT_RUN) | PCS_CAVEAT_BIT(PCS_CAVEAT_GROWING_STALENESS));
}

/* The window is made for a slow start, so one such run is no sign. A random head start is, and so
   is a rank that skips, because it can open the window many steps late. */
static bool may_have_head_start(const struct pcs_report *report,
                                const struct pcs_report_group *group)
{
    return (group->members_n > 1 && !group->has_equal_times) ||
           pcs_run_may_skip(&report->runs[group->members[0]]);
}

static double find_end_gap(const struct pcs_report *report, const struct pcs_report_group *group)
{
    double job_s = 0, median_s = 0;
    int with_gap = 0, by_chance = 0;

    for (int i = 0; i < group->members_n; i++) {
        const struct pcs_run *run = &report->runs[group->members[i]];
        const bool has_gap = pcs_end_gap(&run->summary.figures) > PCS_BIAS_MIN;
        job_s += pcs_job_step_s(&run->summary.figures);
        median_s += 1 / run->summary.figures.throughput_steps_per_s;
        with_gap += has_gap;
        by_chance += has_gap && is_gap_by_chance(run);
    }
    const double gap = job_s / median_s - 1;
    if (gap < 0)
        return gap < -PCS_BIAS_MIN && may_have_head_start(report, group) ? gap : 0;
    return 2 * by_chance >= (gap > PCS_BIAS_MIN ? with_gap : group->members_n) ? gap : 0;
}

/** A setting without a baseline is judged by its own step times. */
static double find_seed_spread(const struct pcs_report *report,
                               const struct pcs_report_group *group)
{
    double sum = 0, squares = 0, n = 0;

    for (int i = 0; i < group->members_n; i++) {
        const struct pcs_run *run = report->baseline ? report->pairs[group->members[i]].baseline
                                                     : &report->runs[group->members[i]];
        const double step_s = run ? pcs_job_step_s(&run->summary.figures) : 0;
        sum += step_s;
        squares += step_s * step_s;
        n += run != NULL;
    }
    return n > 1 ? sqrt(fmax(squares - sum * sum / n, 0) / (n - 1)) / (sum / n) : 0;
}

/* The last level of hierarchical SGD, as in 2x8/8x64, spans all ranks. */
static uint32_t period_of(const struct pcs_run *run)
{
    const char *levels = pcs_run_word(run, "collective.levels");
    const char *last = levels ? strrchr(levels, '/') : NULL;
    const double period =
        levels ? strtod(last ? last + 1 : levels, NULL) : pcs_run_number(run, "collective.every");

    return (uint32_t)fmin(fmax(period, 1), UINT32_MAX);
}

/* Local steps store short-run for a cut period too, even beside a lasting straggler. */
static bool has_unlucky_ranks(const struct pcs_report *report, const struct pcs_report_group *group)
{
    int n = 0;

    for (int i = 0; i < group->members_n; i++)
        n += (report->runs[group->members[i]].caveats & PCS_CAVEAT_BIT(PCS_CAVEAT_SHORT_RUN)) != 0;
    return 2 * n > group->members_n && period_of(&report->runs[group->members[0]]) == 1;
}

struct pcs_length_signs pcs_report_length_signs(const struct pcs_report *report,
                                                const struct pcs_report_group *group)
{
    const struct pcs_run *first = &report->runs[group->members[0]];
    struct pcs_length_signs signs = {.steps = pcs_run_stated_steps(first)};
    double step_s = INFINITY;

    if (group->is_mixed || first->is_real || first->loaded)
        return signs;
    signs.end_gap = find_end_gap(report, group);
    signs.is_gap_by_chance =
        pcs_run_has_equal_ranks(first) || (signs.end_gap > 0 && has_unlucky_ranks(report, group));
    /* More steps would not reduce a spread that comes from draws for the whole run. */
    signs.seed_spread = group->members_n > 1 && !pcs_run_has_lasting_times(first)
                            ? find_seed_spread(report, group)
                            : 0;
    signs.has_scenario = pcs_run_whole_scenario(first);
    if (!signs.has_scenario)
        return signs;
    for (int i = 0; i < group->members_n; i++) {
        const struct pcs_summary_figures *figures =
            &report->runs[group->members[i]].summary.figures;
        signs.idle_share += figures->idle_fraction / group->members_n;
        step_s = fmin(step_s, pcs_job_step_s(figures));
    }
    signs.warmup = (uint32_t)fmin(fmax(pcs_run_warmup(first), 0), signs.steps);
    signs.period = period_of(first);
    signs.rare_delays = pcs_run_rarest_delay(first, PCS_BIAS_MIN * step_s) * group->members_n *
                        (signs.steps - signs.warmup) * pcs_run_key_share(first);
    return signs;
}
