#include "analysis/report/page_timelines.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/html/page.h"
#include "analysis/html/timelines.h"
#include "analysis/report/view_figures.h"

/** In a recording, a round is taken to start with the last call that was on time for it. */
static bool read_starts(const struct pcs_run *run, double starts_s[PCS_TIMELINE_STEPS],
                        struct pcs_error *error)
{
    struct pcs_run_trace trace;
    struct pcs_round_row round;

    for (size_t i = 0; run->recording && i < run->loaded_n; i++) {
        const struct pcs_step_row *row = &run->loaded[i];
        if (row->fresh && row->step < PCS_TIMELINE_STEPS)
            starts_s[row->step] = fmax(starts_s[row->step], row->arrive_s);
    }
    if (!run->has_rounds || pcs_run_rounds_open(run, &trace, error) < 0)
        return run->recording != NULL;
    while (pcs_run_next_round(&trace, &round) > 0 && round.round < PCS_TIMELINE_STEPS) {
        if (round.bucket == 0)
            starts_s[round.round] = round.start_s;
    }
    pcs_run_trace_close(&trace);
    return true;
}

/** Read the first steps of a run. @return them, to free(); NULL: there are none, or
 * @p error says why they cannot be read */
static struct pcs_timeline_step *read_steps(const struct pcs_run *run, size_t *steps_n,
                                            struct pcs_error *error)
{
    double starts_s[PCS_TIMELINE_STEPS] = {0}, start_s = INFINITY;
    struct pcs_timeline_step *steps;
    struct pcs_run_trace trace;
    struct pcs_step_row row;
    size_t n = 0;

    if (!pcs_run_has_all_steps(run) || !read_starts(run, starts_s, error))
        return NULL;
    steps = calloc((size_t)run->summary.ranks, PCS_TIMELINE_STEPS * sizeof *steps);
    if (!steps)
        pcs_error_set(error, "out of memory");
    if (!steps || pcs_run_steps_open(run, &trace, error) < 0) {
        free(steps);
        return NULL;
    }
    while (pcs_run_next_step(&trace, &row) > 0) {
        if (row.step >= PCS_TIMELINE_STEPS || row.bucket > 0 ||
            row.taken_round == PCS_TAKEN_SKIPPED)
            continue;
        steps[n++] = (struct pcs_timeline_step){.rank = row.rank,
                                                .step = row.step,
                                                .begin_s = row.arrive_s - row.compute_s,
                                                .arrive_s = row.arrive_s,
                                                .start_s = starts_s[row.step],
                                                .return_s = row.return_s};
        start_s = fmin(start_s, row.arrive_s - row.compute_s);
    }
    pcs_run_trace_close(&trace);
    for (size_t i = 0; i < n; i++) { /* a real run begins at any time */
        steps[i].begin_s -= start_s;
        steps[i].arrive_s -= start_s;
        steps[i].start_s -= start_s;
        steps[i].return_s -= start_s;
    }
    *steps_n = n;
    return steps;
}

int pcs_report_page_timelines(const struct pcs_report *report, const struct pcs_report_group *best,
                              FILE *out)
{
    const int shown = (best ? best : &report->groups[0])->members[0];
    const struct pcs_run *runs[] = {report->pairs[shown].baseline, &report->runs[shown]};
    struct pcs_timeline_step *steps[2] = {NULL, NULL};
    struct pcs_timeline timelines[2];
    struct pcs_error error = {
        .failure = PCS_FAILURE_RUN}; /* The files were good when they were first read. */
    struct pcs_string shares = {0};
    int n = 0;

    for (int i = runs[0] && runs[0] != runs[1] ? 0 : 1;
         i < 2 && error.failure != PCS_FAILURE_MEMORY; i++) {
        struct pcs_timeline *timeline = &timelines[n];
        steps[n] = read_steps(runs[i], &timeline->steps_n, &error);
        if (!steps[n])
            continue;
        timeline->steps = steps[n];
        timeline->title = runs[i]->summary.kind;
        const struct pcs_metric *idle = pcs_metrics_find(&runs[i]->metrics, "idle_fraction");
        char share[PCS_VIEW_TEXT_SIZE];
        pcs_view_text(idle ? idle->value : (double)NAN, PCS_VIEW_ON_TIME, share);
        pcs_string_add(&shares, "%s %s%s with %s", n ? "," : "", share, n ? "" : " of the time",
                       timeline->title);
        n++;
    }
    if (n > 0) {
        pcs_page_element(out, "h2", "Ranks wait and communicate%s", pcs_string_text(&shares));
        if (pcs_report_has_barrier(report, &report->runs[0]))
            pcs_page_element(out, "p",
                             "In the gaps ranks meet in a barrier, which is no part of the "
                             "collective.");
        pcs_draw_timelines(out, timelines, n, NULL);
    }
    pcs_string_fini_written(&shares, out);
    free(steps[0]);
    free(steps[1]);
    return error.failure == PCS_FAILURE_MEMORY ? -1 : 0;
}
