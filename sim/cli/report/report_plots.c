#define _GNU_SOURCE /* sigandset */
#include "sim/cli/report/report_plots.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/charts/chart.h"
#include "analysis/charts/curves.h"
#include "analysis/charts/gnuplot_text.h"
#include "analysis/charts/run_tables.h"
#include "analysis/charts/tradeoff.h"
#include "sim/base/version/installed.h"
#include "sim/cli/command.h"
#include "sim/cli/data_files.h"
#include "sim/cli/report/plot_directory.h"
#include "sim/run/launch/child.h"
#include "sim/scenario/compat/data_tree.h"

/* Runs that get plots of their own. More would be hundreds of files. */
#define RUNS_MAX 16
#define NAME_SIZE 64

/* The functions below return false after a message. */
struct plotting {
    const struct pcs_report *report;
    const struct pcs_signals *signals;
    struct pcs_plot_directory directory;
    const struct pcs_settings *settings;
    const struct pcs_plot_selection *selection; /**< NULL: all plots, in the usual formats */
    bool lacks_gnuplot;
    bool uses_shipped_scripts; /**< those of PCOLLSIM_DATA are too old */
};

static bool is_wanted(const struct plotting *plotting, const char *name)
{
    if (!plotting->selection)
        return true;
    for (const char *const *wanted = plotting->selection->names; *wanted; wanted++) {
        if (strcmp(*wanted, name) == 0)
            return !plotting->lacks_gnuplot;
    }
    return false;
}

static bool fail(const char *message)
{
    fprintf(stderr, "pcollsim report: %s\n", message);
    return false;
}

/** It keeps errno, by which pcs_report_draw_selection() recognizes a lack of memory. */
static bool fail_with_errno(const char *what)
{
    const int cause = errno;

    fprintf(stderr, "pcollsim report: %s: %s\n", what, strerror(cause));
    errno = cause;
    return false;
}

static bool close_file(const struct plotting *plotting, FILE *out)
{
    const bool has_failed = ferror(out);

    if (fclose(out) == 0 && !has_failed)
        return true;
    fprintf(stderr, "pcollsim report: cannot write in %s: %s\n", plotting->directory.path,
            strerror(errno));
    return false;
}

/* ---- scripts ------------------------------------------------------------------------------ */

static bool choose_scripts(struct plotting *plotting)
{
    struct pcs_error error;
    const int is_old = pcs_compat_has_old_plot_style(getenv("PCOLLSIM_DATA"), &error);

    plotting->uses_shipped_scripts = is_old > 0;
    if (plotting->uses_shipped_scripts)
        fputs("pcollsim report: note: the plot scripts in PCOLLSIM_DATA are missing or too old for "
              "this release, so the installed ones are used\n",
              stderr);
    return is_old >= 0 || fail(error.text);
}

/** Copy a script of analysis/plots, with style.gp in place of the line that loads it. */
static bool copy_script(const struct plotting *plotting, const char *name, FILE *out)
{
    char file[NAME_SIZE], *line = NULL;
    size_t room = 0;

    snprintf(file, sizeof file, "analysis/plots/%s.gp", name);
    char *path = plotting->uses_shipped_scripts ? pcs_shipped_data(file) : pcs_data_file(file);
    if (!path && plotting->uses_shipped_scripts)
        return fail_with_errno(file);
    FILE *in = path ? fopen(path, "re") : NULL;
    bool is_good = in || (path && fail_with_errno(path));
    while (is_good && getline(&line, &room, in) > 0) {
        if (strncmp(line, "load ", strlen("load ")) == 0 && strstr(line, "\"style.gp\""))
            is_good = copy_script(plotting, "style", out);
        else
            fputs(line, out);
    }
    if (is_good && !feof(in))
        is_good = fail_with_errno("cannot read a script");
    if (in)
        fclose(in);
    free(line);
    free(path);
    return is_good;
}

/** @param title  of the plot, or NULL
 *  @return the script NAME.gp, which starts with the shipped script @p base; or NULL */
static FILE *begin_script(const struct plotting *plotting, const char *name, const char *data,
                          const char *base, const char *title)
{
    FILE *out = pcs_plot_directory_file(&plotting->directory, name, "gp", "we");

    if (!out)
        return NULL;
    fprintf(out,
            "# Written by pcollsim report --plots. To draw the plot again: gnuplot %s.gp\n"
            "directory = ARG0[1:strlen(ARG0) - strlen('%s.gp')]\n"
            "csv = directory . '%s.csv'\nout = directory . '%s'\n\n",
            name, name, data, name);
    if (plotting->selection)
        fprintf(out, "formats = '%s'\n\n", plotting->selection->format);
    if (title) {
        fputs("title = ", out);
        pcs_gnuplot_string(title, out);
        fputs("\n\n", out);
    }
    if (copy_script(plotting, base, out))
        return out;
    fclose(out);
    return NULL;
}

static bool is_interrupted(const struct plotting *plotting)
{
    sigset_t pending;

    sigpending(&pending);
    sigandset(&pending, &pending, &plotting->signals->held);
    return !sigisemptyset(&pending);
}

/** Close a script and run it. */
static bool draw(struct plotting *plotting, const char *name, FILE *script)
{
    char file[NAME_SIZE + 8];
    const struct pcs_child gnuplot = {
        .argv = (const char *[]){"gnuplot", "--default-settings", file, NULL},
        .folder = plotting->directory.staging.text,
    };
    struct pcs_child_result result;

    if (!script || !close_file(plotting, script))
        return false;
    if (is_interrupted(plotting))
        return fail("interrupted; no plots were written");
    snprintf(file, sizeof file, "%s.gp", name);
    if (pcs_child_run(&gnuplot, &result) < 0) {
        plotting->lacks_gnuplot = errno == ENOENT;
        return plotting->lacks_gnuplot || fail_with_errno("cannot start gnuplot");
    }
    const bool is_good = result.exit_code == 0;
    if (!is_good)
        fprintf(stderr, "pcollsim report: gnuplot failed on %s:\n%s", file, result.messages);
    pcs_child_fini(&result);
    return is_good;
}

/* ---- plots over all runs ------------------------------------------------------------------ */

static bool plot_chart(struct plotting *plotting, const struct pcs_chart *chart)
{
    const struct pcs_chart_type *type = chart->type;
    FILE *out = pcs_plot_directory_file(&plotting->directory, type->data, "csv", "we");

    if (!out)
        return false;
    pcs_chart_write_data(chart, out);
    out = close_file(plotting, out) ? begin_script(plotting, type->name, type->data, "style", NULL)
                                    : NULL;
    if (out)
        pcs_chart_write_script(chart, out);
    return draw(plotting, type->name, out);
}

static bool write_table(const struct plotting *plotting, const char *name,
                        int (*write)(const struct pcs_report *report, FILE *out))
{
    FILE *out = pcs_plot_directory_file(&plotting->directory, name, "csv", "we");

    if (out)
        write(plotting->report, out);
    return out && close_file(plotting, out);
}

static bool plot_charts(struct plotting *plotting, const struct pcs_chart_layout *layout)
{
    bool is_good = true, has_speedups = false;

    for (const struct pcs_chart_type *type = pcs_chart_types; is_good && type->name; type++) {
        struct pcs_chart chart;
        if (!is_wanted(plotting, type->name))
            continue;
        if (pcs_chart_init(&chart, type, layout) < 0)
            return fail("out of memory" PCS_MEMORY_REMEDY);
        is_good = chart.points_n == 0 || plot_chart(plotting, &chart);
        has_speedups |= chart.points_n > 0 && type->is_speedup;
        pcs_chart_fini(&chart);
    }
    return is_good && (!has_speedups || write_table(plotting, "speedup", pcs_chart_write_speedups));
}

static bool draw_tradeoff(struct plotting *plotting, const struct pcs_tradeoff *tradeoff)
{
    static const char name[] = PCS_TRADEOFF_NAME;
    FILE *out = pcs_plot_directory_file(&plotting->directory, name, "csv", "we");

    if (!out)
        return false;
    pcs_tradeoff_write_data(tradeoff, out);
    out = close_file(plotting, out) ? begin_script(plotting, name, name, "style", NULL) : NULL;
    if (out)
        pcs_tradeoff_write_script(tradeoff, out);
    return draw(plotting, name, out);
}

static bool plot_tradeoff(struct plotting *plotting)
{
    struct pcs_tradeoff tradeoff;
    const bool is_good = pcs_tradeoff_init(&tradeoff, plotting->report, plotting->settings) < 0
                             ? fail("out of memory" PCS_MEMORY_REMEDY)
                             : tradeoff.points_n == 0 || draw_tradeoff(plotting, &tradeoff);

    pcs_tradeoff_fini(&tradeoff);
    return is_good;
}

static bool plot_curve(struct plotting *plotting, const struct pcs_curves *curves,
                       enum pcs_curve_type type, const char *name)
{
    FILE *out = pcs_plot_directory_file(&plotting->directory, name, "csv", "we");

    if (!out)
        return false;
    pcs_curves_write_data(curves, type, out);
    out = close_file(plotting, out) ? begin_script(plotting, name, name, "style", NULL) : NULL;
    if (out)
        pcs_curves_write_script(curves, type, out);
    return draw(plotting, name, out);
}

/** @param has_charts  false: the only run has its own plot of staleness */
static bool plot_curves(struct plotting *plotting, bool has_charts)
{
    struct pcs_curves curves;
    struct pcs_error error;
    bool is_good = pcs_curves_init(&curves, plotting->report, plotting->settings, &error) == 0 ||
                   fail(error.text);

    for (enum pcs_curve_type type = 0; is_good && type < PCS_CURVE_TYPES; type++) {
        const char *name = pcs_curves_name(&curves, type);
        if (name && is_wanted(plotting, name) && (has_charts || type == PCS_CURVE_LOSS))
            is_good = plot_curve(plotting, &curves, type, name);
    }
    pcs_curves_fini(&curves);
    return is_good;
}

/* ---- plots of single runs ----------------------------------------------------------------- */

/** @param suffix  of the file names. @param run  names the run in the title; may be "" */
static bool plot_table(struct plotting *plotting, const struct pcs_run_plot *plot,
                       const struct pcs_tally *tally, const char *suffix, const char *run)
{
    char name[NAME_SIZE], data[NAME_SIZE];
    struct pcs_string title = {0};

    snprintf(name, sizeof name, "%s%s", plot->name, suffix);
    snprintf(data, sizeof data, "%s%s", plot->data, suffix);
    FILE *out = pcs_plot_directory_file(&plotting->directory, data, "csv", "we");
    if (!out)
        return false;
    plot->write_data(tally, out);
    if (!close_file(plotting, out))
        return false;
    pcs_string_add(&title, "%s: %s", plot->name, run);
    const bool is_good = title.failed ? fail("out of memory" PCS_MEMORY_REMEDY)
                                      : draw(plotting, name,
                                             begin_script(plotting, name, data, plot->name,
                                                          *run ? pcs_string_text(&title) : NULL));
    pcs_string_fini(&title);
    return is_good;
}

/** "solo, ranks=8, seed 2" */
static void name_run(const struct plotting *plotting, int number, struct pcs_string *title)
{
    const struct pcs_report *report = plotting->report;
    const struct pcs_summary_row *row = &report->runs[number].summary;

    for (int g = 0; g < report->groups_n; g++) {
        const char *label = pcs_string_text(&plotting->settings->labels[g]);
        for (int i = 0; i < report->groups[g].members_n; i++) {
            if (report->groups[g].members[i] == number)
                pcs_string_set(title, "%s, seed %" PRIu64, *label ? label : row->kind, row->seed);
        }
    }
}

/** @param number  of the run in the report, from 1 */
static bool plot_run(struct plotting *plotting, const struct pcs_run *run, int number)
{
    struct pcs_tally tally;
    struct pcs_error error;
    char suffix[16] = "";
    struct pcs_string title = {0};

    if (plotting->report->runs_n > 1) {
        snprintf(suffix, sizeof suffix, "-%d", number);
        name_run(plotting, number - 1, &title);
    }
    bool is_good = pcs_tally_read(run, run->warmup, &tally, &error) == 0 || fail(error.text);
    for (const struct pcs_run_plot *plot = pcs_run_plots; is_good && plot->name; plot++)
        is_good = !plot->applies(&tally) ||
                  plot_table(plotting, plot, &tally, suffix, pcs_string_text(&title));
    pcs_tally_fini(&tally);
    return (pcs_string_fini(&title) == 0 || fail("out of memory" PCS_MEMORY_REMEDY)) && is_good;
}

static bool has_own_plots(const struct pcs_run *run)
{
    return !run->table && (run->has_steps || run->has_rounds);
}

static bool plot_runs(struct plotting *plotting)
{
    const struct pcs_report *report = plotting->report;
    int n = 0;

    for (int i = 0; i < report->runs_n; i++) {
        if (has_own_plots(&report->runs[i]) && ++n <= RUNS_MAX &&
            !plot_run(plotting, &report->runs[i], i + 1))
            return false;
    }
    if (n > RUNS_MAX)
        fprintf(stderr, "pcollsim report: only the first %d of %d runs have plots of their own\n",
                RUNS_MAX, n);
    return true;
}

/* ---- the directory ------------------------------------------------------------------------ */

static int plot_all(struct plotting *plotting, const struct pcs_chart_layout *layout)
{
    const struct pcs_report *report = plotting->report;
    const bool has_charts = report->runs_n > 1 || !has_own_plots(report->runs);

    if (!choose_scripts(plotting) || !write_table(plotting, "report", pcs_report_csv) ||
        (has_charts && !plot_charts(plotting, layout)) || !plot_curves(plotting, has_charts) ||
        !plot_tradeoff(plotting) || !plot_runs(plotting))
        return PCS_EXIT_FAILED;
    const int code = pcs_plot_directory_publish(&plotting->directory);
    if (code == PCS_EXIT_GOOD && plotting->lacks_gnuplot)
        fprintf(stderr,
                "pcollsim report: gnuplot is not installed (Debian package gnuplot-nox), so %s has "
                "the scripts and their data but no images\n",
                plotting->directory.path);
    return code;
}

int pcs_report_plots(const struct pcs_report *report, const char *path,
                     const struct pcs_signals *signals)
{
    struct pcs_chart_layout layout;
    struct plotting plotting = {.report = report, .signals = signals, .settings = &layout.settings};
    struct pcs_error error;
    int code = PCS_EXIT_BAD;

    if (pcs_chart_layout_init(&layout, report, report->options.axis, &error) < 0)
        fail(error.text);
    else
        code = pcs_plot_directory_open(&plotting.directory, path);
    if (code == PCS_EXIT_GOOD) {
        code = plot_all(&plotting, &layout);
        pcs_plot_directory_close(&plotting.directory);
    }
    pcs_chart_layout_fini(&layout);
    return code;
}

/* ---- a selection -------------------------------------------------------------------------- */

enum pcs_plots_outcome pcs_report_draw_selection(const struct pcs_report *report,
                                                 const struct pcs_plot_selection *selection,
                                                 const struct pcs_signals *signals)
{
    struct pcs_chart_layout layout;
    struct plotting plotting = {
        .report = report,
        .signals = signals,
        .directory = {.path = selection->folder, .staging = pcs_path("%s", selection->folder)},
        .settings = &layout.settings,
        .selection = selection};
    struct pcs_error error;

    errno = 0;
    const bool is_good =
        (pcs_chart_layout_init(&layout, report, report->options.axis, &error) == 0 ||
         fail(error.text)) &&
        choose_scripts(&plotting) && plot_charts(&plotting, &layout) &&
        (!is_wanted(&plotting, PCS_TRADEOFF_NAME) || plot_tradeoff(&plotting)) &&
        (!is_wanted(&plotting, "loss") || plot_curves(&plotting, true));
    const bool lacks_memory = !is_good && errno == ENOMEM;

    pcs_chart_layout_fini(&layout);
    if (is_interrupted(&plotting))
        return PCS_PLOTS_INTERRUPTED;
    if (!is_good)
        return lacks_memory ? PCS_PLOTS_NO_MEMORY : PCS_PLOTS_FAILED;
    return plotting.lacks_gnuplot ? PCS_PLOTS_NO_GNUPLOT : PCS_PLOTS_DRAWN;
}
