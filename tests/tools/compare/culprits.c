/*
 * Whole comparisons of seeded random jobs: whom the answer names, and what their repair gains. The
 * truth is the same job without its fault. PCS_CULPRIT_JOBS sets the number of jobs.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/tools/compare/comparison.h"
#include "sim/tools/compare/culprits/slow_text.h"
#include "tests/tools/compare/random_jobs.h"

#define GAIN_MIN 0.1
#define GAIN_ERROR_MAX 0.03

struct verdict {
    double step_s, repair_gain;
    bool accuses, names_the_faulty;
};

static int count_jobs(void)
{
    const char *text = getenv("PCS_CULPRIT_JOBS");

    return text ? (int)strtol(text, NULL, 10) : 5 * BACKGROUNDS * FAULTS;
}

static bool names_the_faulty(const struct pcs_comparison *c, const struct random_job *job)
{
    for (size_t r = 0; r < job->ranks; r++)
        if (job->is_faulty[r] != (pcs_slow_ranks_culprit_of(&c->slow, r) != NULL))
            return false;
    struct pcs_string names = {};
    pcs_slow_text_add_names(&names, &c->slow, (struct pcs_rank_names){"rank", c->answer.names});
    const bool is_named = strstr(pcs_string_text(&c->answer.headline), names.bytes) ||
                          strstr(pcs_string_text(&c->answer.repair), names.bytes);
    pcs_string_fini(&names);
    return is_named;
}

static struct verdict judge(const struct random_job *job, const double *times_s)
{
    struct pcs_delay_table table = {.values = pcs_times_transpose(times_s, job->steps, job->ranks),
                                    .ranks = (int)job->ranks,
                                    .steps = (uint32_t)job->steps};
    const struct pcs_import_result measured = {.table = &table};
    const struct pcs_compare_request request = {.measured = &measured,
                                                .name = "log",
                                                .gradient = "1MB",
                                                .rules = "quorum 75%",
                                                .machine = "rounds",
                                                .seeds = 1};
    struct pcs_comparison c;
    struct pcs_error error;

    cr_assert(eq(int, pcs_compare_init(&c, &request, NULL, &error), PCS_OK), "%s", error.text);
    cr_assert(eq(int, pcs_compare_run(&c, &error), PCS_OK), "%s", error.text);
    const struct verdict verdict = {.step_s = c.answer.rules[0].step_s.mean,
                                    .repair_gain = c.answer.repair_gain,
                                    .accuses = c.slow.n > 0,
                                    .names_the_faulty = names_the_faulty(&c, job)};
    pcs_compare_fini(&c);
    free(table.values);
    return verdict;
}

Test(culprits, are_named_with_their_gain_and_equal_ranks_are_not)
{
    const int jobs = count_jobs();
    int accusing = 0, worthwhile = 0, named = 0, right = 0;

    for (int seed = 1; seed <= jobs; seed++) {
        struct random_job job = random_job_draw(seed);
        const struct verdict healthy = judge(&job, job.healthy_s);
        const struct verdict faulty = judge(&job, job.faulty_s);
        const double truth = faulty.step_s / healthy.step_s - 1;
        accusing += healthy.accuses;
        if (truth >= GAIN_MIN) {
            worthwhile++;
            named += faulty.names_the_faulty;
            right += faulty.names_the_faulty && fabs(faulty.repair_gain - truth) <= GAIN_ERROR_MAX;
        }
        random_job_fini(&job);
    }
    cr_log_info("of %d faults, %d are named, and %d with their gain; %d of %d equal jobs accuse",
                worthwhile, named, right, accusing, jobs);
    cr_expect(gt(int, 2 * worthwhile, jobs));
    cr_expect(ge(int, 100 * right, 95 * worthwhile));
    cr_expect(le(int, 100 * accusing, jobs));
}
