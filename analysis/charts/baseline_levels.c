#include "analysis/charts/baseline_levels.h"

#include <stdcountof.h>
#include <stdlib.h>

#include "analysis/report/speedup_basis.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/dictionary.h"

/** The distinct values among the baselines of a job. */
struct tally {
    int64_t levels, results, pairs;
};

/** A key such as max_staleness changes no baseline, so each result occurs at each level. */
static bool is_constant(const struct tally *tally)
{
    return tally->pairs == tally->levels * tally->results;
}

static double figure_of(const struct pcs_report_group *group, const char *name)
{
    const struct pcs_metric *metric = pcs_metrics_find(&group->metrics, name);

    return metric ? metric->value : 0;
}

/** Count a list of @p n numbers if it is new. */
static void count_new(struct pcs_dictionary *seen, const double *numbers, size_t n, int64_t *count)
{
    const int known = seen->n, number = pcs_dictionary_add(seen, numbers, n * sizeof *numbers);

    *count += number == known;
}

static void tally_baselines(const struct pcs_report *report, const struct pcs_dimension *key,
                            const struct pcs_classes *jobs, struct tally *tallies)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary seen = {};

    for (int g = 0; g < report->groups_n; g++) {
        const struct pcs_report_group *group = &report->groups[g];
        if (!pcs_report_is_baseline(report, group))
            continue;
        const int job = jobs ? jobs->of[g] : 0;
        /* The level and the result overlap in the job, which belongs to both. */
        const double pair[] = {key->level_of[g], job, figure_of(group, "goodput"),
                               figure_of(group, "latency_mean_s"),
                               figure_of(group, "time_to_target_s")};
        const size_t n = countof(pair);
        count_new(&seen, pair, 2, &tallies[job].levels);
        count_new(&seen, pair + 1, n - 1, &tallies[job].results);
        count_new(&seen, pair, n, &tallies[job].pairs);
    }
}

int *pcs_baseline_levels_create(const struct pcs_report *report, const struct pcs_dimension *key,
                                const struct pcs_classes *jobs)
{
    int *levels = pcs_report_find_baselines(report);
    [[gnu::cleanup(pcs_free)]] struct tally *tallies = PCS_NEW(struct tally, report->groups_n);

    tally_baselines(report, key, jobs, tallies);
    for (int g = 0; g < report->groups_n; g++) {
        const int baseline = levels[g], job = jobs ? jobs->of[baseline] : 0;
        levels[g] =
            baseline == g || is_constant(&tallies[job]) ? PCS_ANY_LEVEL : key->level_of[baseline];
    }
    return levels;
}
