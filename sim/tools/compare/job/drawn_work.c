/*
 * Workloads whose times are drawn. Their traces are extended to more ranks as a log is, unless the
 * scenario asks for shifted copies. If they select steps, the gain depends on the length of the
 * run, so a comparison simulates that length instead of choosing its own.
 */
#include <inttypes.h>
#include <sys/param.h>

#include "sim/base/text/compare.h"
#include "sim/kinds/rules/spelling.h"
#include "sim/tools/compare/job/job.h"

/* Compute times that a comparison draws for one seed, and holds in memory. */
#define TIMES_MAX (16U << 20)
/* Without a scenario, the run has twice the steps that the selections name, and at least these. */
#define STEPS_MIN 192U

void pcs_compare_align_traces(struct pcs_scenario *scenario)
{
    const int ranks = scenario->ranks * pcs_drawn_gpus(scenario);

    pcs_delay_choose_copies(&scenario->compute, ranks, PCS_COPIES_ALIGNED);
    pcs_delay_choose_copies(&scenario->delay, ranks, PCS_COPIES_ALIGNED);
}

uint32_t pcs_compare_copied_steps(const struct pcs_compare_job *job, enum pcs_copy_method method)
{
    const struct pcs_scenario *s = &job->source;

    if (pcs_compare_is_measured(job))
        return 0;
    const int ranks = s->ranks * pcs_drawn_gpus(s);
    const uint32_t compute_steps = pcs_delay_copied_steps(&s->compute, ranks, method);
    const uint32_t delay_steps = pcs_delay_copied_steps(&s->delay, ranks, method);
    return MAX(compute_steps, delay_steps);
}

/** Load the job's scenario without the settings that replace its length. */
static int read_own_steps(const struct pcs_compare_job *job, uint64_t *steps,
                          struct pcs_error *error)
{
    struct pcs_compare_job own = {.request = job->request};
    [[gnu::cleanup(pcs_scenario_fini)]] struct pcs_scenario scenario = {};

    for (int i = 0; i < job->settings.items_n; i++) {
        if (!pcs_starts_with(job->settings.items[i], "steps="))
            pcs_words_add(&own.settings, "%s", job->settings.items[i]);
    }
    const int rc = pcs_compare_load(&own, &scenario, error);
    pcs_words_fini(&own.settings);
    *steps = scenario.steps;
    return rc;
}

int pcs_compare_find_run_steps(struct pcs_compare_job *job, struct pcs_error *error)
{
    const struct pcs_scenario *source = &job->source;
    const uint32_t stated =
        MAX(pcs_delay_stated_steps(&source->compute), pcs_delay_stated_steps(&source->delay));
    const uint32_t most = TIMES_MAX / (uint32_t)source->ranks;
    uint64_t steps = MAX(2ULL * stated, STEPS_MIN);

    if (stated == 0)
        return 0;
    if (job->request->path && read_own_steps(job, &steps, error) < 0)
        return -1;
    /* The rules, and the jobs without the slow ranks, must all end in the same step. */
    const uint64_t padding = roundup(steps, (uint64_t)PCS_RULE_SYNC_PERIOD) - steps;
    steps += padding;
    if (steps > most)
        return pcs_error_set(error,
                             "%s: the workload selects steps, so all %" PRIu64 " steps would have "
                             "to be simulated; expected at most %" PRIu32 " with %d ranks, or "
                             "`pcollsim sweep`",
                             job->request->name, steps, most, source->ranks);
    job->run_steps = (uint32_t)steps;
    job->added_steps = job->request->path ? (uint32_t)padding : 0;
    return 0;
}
