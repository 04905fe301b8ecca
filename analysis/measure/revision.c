#include "analysis/measure/revision.h"

#include "analysis/results/scenario_values.h"
#include "analysis/results/stated_chance.h"

static bool has_target(const struct pcs_run *run)
{
    return !isnan(run->summary.figures.target_missed) ||
           pcs_run_number(run, "train.target_loss") > 0;
}

bool pcs_run_needs_correction(const struct pcs_run *run)
{
    return !run->loaded && run->summary.metrics_revision < PCS_METRICS_REVISION &&
           (has_target(run) || pcs_run_may_skip(run));
}

static bool have_draws_changed(const struct pcs_run *run)
{
    return run->summary.figures.skipped > 0 &&
           pcs_run_flag(run, "workload.skip_times") != PCS_TRUTH_YES &&
           (pcs_run_has_model(run, "where") || pcs_run_has_model(run, "shared") ||
            pcs_run_has_model(run, "correlated"));
}

/** @return 1 if the time is right now, 0 without training.csv, or -1 with the error filled */
static int correct_target(struct pcs_run *run, struct pcs_error *error)
{
    struct pcs_run_trace trace;
    struct pcs_training_row row = {.loss = NAN};

    if (!run->has_folder || run->is_unfinished || !pcs_result_has_file(run->path, PCS_TRAINING_CSV))
        return 0;
    int rc = pcs_run_trace_open(run->path, PCS_TRAINING_CSV, pcs_training_columns, &trace, error);
    while (rc >= 0 && (rc = pcs_rows_next(&trace.csv, pcs_training_columns, &row)) > 0 &&
           !(row.loss <= run->target_loss))
        continue;
    pcs_run_trace_close(&trace);
    if (rc > 0 && !isnan(run->summary.figures.time_to_target_s))
        run->summary.figures.time_to_target_s = row.time_s;
    if (rc < 0) /* Earlier releases opened a folder without reading this file. */
        return error->failure == PCS_FAILURE_MEMORY ? -1 : 0;
    return rc > 0 || isnan(run->summary.figures.time_to_target_s);
}

int pcs_run_correct(struct pcs_run *run, struct pcs_error *error)
{
    if (!pcs_run_needs_correction(run)) {
        run->metrics_state = run->summary.metrics_revision >= PCS_METRICS_REVISION
                                 ? PCS_METRICS_CURRENT
                                 : PCS_METRICS_UNAFFECTED;
        return 0;
    }
    const int has_time = has_target(run) ? correct_target(run, error) : 1;
    const bool has_speed = !pcs_run_may_skip(run) || (run->has_steps && !have_draws_changed(run));
    run->metrics_state = has_time > 0 && has_speed ? PCS_METRICS_CURRENT : PCS_METRICS_UNCORRECTED;
    return has_time < 0 ? -1 : 0;
}
