#include "sim/cli/report/plot_advice.h"

#include "analysis/charts/breakdown.h"
#include "analysis/charts/tradeoff.h"
#include "analysis/map/map.h"
#include "sim/run/launch/shell_word.h"

#define OF_STEPS "step-time-distribution and " PCS_BREAKDOWN_NAME

/** @param names  ends with NULL. @return the first of these plots that has been drawn, or NULL */
static const char *first_drawn(const struct pcs_plotting *plotting, const char *const *names)
{
    while (*names &&
           !pcs_path_has(plotting->directory.staging.text, pcs_path("%s.gp", *names).text))
        names++;
    return *names;
}

#define FIRST_DRAWN(plotting, ...) first_drawn(plotting, (const char *const[]){__VA_ARGS__, NULL})

struct pcs_plot_advice pcs_plot_advice_choose(const struct pcs_plotting *plotting,
                                              const struct pcs_dimension *x)
{
    static const struct {
        const char *speedup, *time;
    } plots[] = {[PCS_SPEEDUP_GOODPUT] = {"speedup-goodput", "step-time"},
                 [PCS_SPEEDUP_LATENCY] = {"speedup", "latency"},
                 [PCS_SPEEDUP_TARGET] = {PCS_TRADEOFF_NAME, "time-to-target"}};
    const struct pcs_report *report = plotting->report;
    const enum pcs_speedup_subject subject = pcs_report_speedup_basis(report).subject;
    const bool has_staleness = pcs_report_has_staleness(report);
    const char *time = plots[subject].time;
    struct pcs_plot_advice advice = {
        .second = has_staleness
                      ? FIRST_DRAWN(plotting, "bytes-sent", "staleness-ranks", "staleness")
                      : FIRST_DRAWN(plotting, PCS_BREAKDOWN_NAME, "bytes-sent"),
        .speedup = FIRST_DRAWN(plotting, plots[subject].speedup)};

    /* The trade-off is the best start only if the settings are rival methods. */
    if (!x)
        advice.first = FIRST_DRAWN(plotting, "idle", "participation", "loss");
    else if (report->options.axis)
        advice.first = FIRST_DRAWN(plotting, time, "step-time");
    else if (has_staleness && x->scale == PCS_SCALE_NAMES && strstr(x->key, "collective") == x->key)
        advice.first = FIRST_DRAWN(plotting, PCS_MAP_NAME, PCS_TRADEOFF_NAME, time, "step-time");
    else
        advice.first = FIRST_DRAWN(plotting, PCS_MAP_NAME, time, "step-time");
    return advice;
}

static void mention_traces(const struct pcs_report *report)
{
    int missing = 0;
    bool has_bare_rows = false;

    for (int i = 0; i < report->runs_n; i++) {
        const struct pcs_run *run = &report->runs[i];
        missing += !pcs_run_has_all_steps(run);
        has_bare_rows |= run->table && !run->has_folder;
    }
    if (has_bare_rows && missing == report->runs_n)
        fputs("pcollsim report: " OF_STEPS " need a sweep with --keep-runs\n", stderr);
    else if (missing > 0)
        fprintf(stderr,
                "pcollsim report: " OF_STEPS
                " need a complete steps.csv, which is missing for %d of %d run%s; %s\n",
                missing, report->runs_n, report->runs_n == 1 ? "" : "s",
                has_bare_rows
                    ? "repeat the sweep with --keep-runs"
                    : "a finished run has it with output.trace: steps and without output.sample");
}

static void recommend(const struct pcs_plot_advice *advice, const char *path)
{
    fprintf(stderr, "pcollsim report: the plots are in %s", path);
    if (advice->first)
        fprintf(stderr, "; start with %s.png", advice->first);
    if (advice->first && advice->second)
        fprintf(stderr, " and %s.png", advice->second);
    if (advice->speedup)
        fprintf(stderr, "; %s.png shows the table's speedup", advice->speedup);
    fputs("; for a PDF, run `" PCS_PDF_COMMAND, stderr);
    pcs_shell_word_print(pcs_path("%s%s/%s.gp", *path == '-' ? "./" : "", path,
                                  advice->first ? advice->first : "NAME")
                             .text,
                         stderr);
    fputs("`\n", stderr);
}

void pcs_plot_advice_print(const struct pcs_plot_advice *advice,
                           const struct pcs_plotting *plotting)
{
    const char *path = plotting->directory.path;

    if (plotting->lacks_gnuplot)
        fprintf(stderr,
                "pcollsim report: gnuplot is not installed (Debian package gnuplot-nox), so %s has "
                "the scripts and their data but no images\n",
                path);
    else if (plotting->failures > 0)
        fprintf(stderr,
                "pcollsim report: %s has all scripts and their data, but no images for %d of them; "
                "they need gnuplot 5.2.7 or newer, with its cairo terminals\n",
                path, plotting->failures);
    else
        recommend(advice, path);
    mention_traces(plotting->report);
}
