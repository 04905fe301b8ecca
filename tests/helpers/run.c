#include "tests/helpers/run.h"

#include <math.h>
#include <stdarg.h>
#include <stdlib.h>

struct pcs_step_row *run_step(const struct run *run, int rank, uint32_t step)
{
    return &run->steps[(size_t)rank * run->scenario.steps + step];
}

static void keep_row(void *run, const struct pcs_trace_row *row)
{
    if (row->step.bucket == 0)
        *run_step(run, row->step.rank, row->step.step) = row->step;
}

struct run run_scenario(const char *format, ...)
{
    char text[1024];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);

    struct run run = {};
    struct pcs_recorder recorder = {
        .context = &run, .row = keep_row, .wants[PCS_FILE_STEPS] = true};
    struct pcs_error error;
    cr_assert_eq(pcs_scenario_parse("s", text, NULL, 0, &run.scenario, &error), 0, "%s",
                 error.text);
    run.steps = calloc((size_t)run.scenario.ranks * run.scenario.steps, sizeof *run.steps);
    cr_assert_not_null(run.steps);
    cr_assert_eq(pcs_simulate(&run.scenario, &recorder, &error), PCS_OK, "%s", error.text);
    run.figures = recorder.figures;
    return run;
}

struct pcs_summary_figures run_finish(struct run run)
{
    free(run.steps);
    pcs_scenario_fini(&run.scenario);
    return run.figures;
}

void expect_near(double actual, double expected, double tolerance)
{
    cr_expect(fabs(actual - expected) <= tolerance * fabs(expected), "%.15g, expected %.15g",
              actual, expected);
}
