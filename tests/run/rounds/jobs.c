#include "tests/run/rounds/jobs.h"

#include <math.h>
#include <string.h>

#include <criterion/criterion.h>
#include <gsl/gsl_errno.h>

#include "sim/run/simulate.h"

struct pcs_scenario load_job(const char *text, const char *rule)
{
    enum { KEYS_MAX = 12 };
    char keys[KEYS_MAX][96];
    const char *overrides[KEYS_MAX];
    int n = 0;
    for (const char *word = rule; *word && n < KEYS_MAX; n++) {
        const size_t length = strcspn(word, " ");
        snprintf(keys[n], sizeof keys[n], "collective.%.*s", (int)length, word);
        overrides[n] = keys[n];
        word += length + strspn(word + length, " ");
    }
    struct pcs_scenario scenario;
    struct pcs_error error;
    gsl_set_error_handler_off();
    const int rc = pcs_scenario_parse("job", text, overrides, n, &scenario, &error);
    cr_assert(rc == 0, "%s with %s: %s", text, rule, error.text);
    return scenario;
}

static void add_row(void *context, const struct pcs_trace_row *row)
{
    struct pcs_rounds_totals *sums = context;
    if (row->file == PCS_FILE_ROUNDS) {
        sums->step_s = fmax(sums->step_s, row->round.end_s);
    } else if (row->step.bucket == 0 && row->step.taken_round >= 0) {
        sums->on_time += row->step.staleness == 0;
        sums->late += row->step.staleness > 0;
        sums->late_steps += (double)row->step.staleness;
    }
}

struct pcs_rounds_totals run_by_messages(const struct pcs_scenario *scenario)
{
    struct pcs_rounds_totals sums = {};
    struct pcs_recorder recorder = {.context = &sums,
                                    .row = add_row,
                                    .wants = {[PCS_FILE_STEPS] = true, [PCS_FILE_ROUNDS] = true}};
    struct pcs_error error;
    const enum pcs_status status = pcs_simulate_on(PCS_ON_BUILT_IN, scenario, &recorder, &error);
    cr_assert(status == PCS_OK, "%s", error.text);
    const double n = (double)scenario->ranks * scenario->steps;
    return (struct pcs_rounds_totals){.step_s = sums.step_s / scenario->steps,
                                      .on_time = sums.on_time / n,
                                      .late = sums.late / n,
                                      .never = (n - sums.on_time - sums.late) / n,
                                      .late_steps = sums.late_steps / n};
}

struct pcs_rounds_totals run_by_rounds(const struct pcs_scenario *scenario,
                                       struct pcs_rounds_bounds *bounds)
{
    struct pcs_rounds_work work = {};
    struct pcs_rounds_calibration *calibration = NULL;
    struct pcs_rounds_totals totals = {};
    struct pcs_error error;
    cr_assert(pcs_rounds_find_unsupported(scenario) == NULL);
    cr_assert(pcs_rounds_work_draw(scenario, NULL, &work, &error) == PCS_OK);
    cr_assert(pcs_rounds_calibrate(scenario, &work, NULL, &calibration, &error) == PCS_OK);
    const struct pcs_rounds_run run = {
        .scenario = scenario, .calibration = calibration, .work = &work};
    cr_assert(pcs_rounds_simulate(&run, &totals, &error) == PCS_OK);
    if (bounds)
        cr_assert(pcs_rounds_bound(&run, bounds, &error) == PCS_OK);
    pcs_rounds_calibration_destroy(calibration);
    pcs_rounds_work_fini(&work);
    return totals;
}
