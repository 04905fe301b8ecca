/*
 * pcollsim report --plot: one chart of any metric, as one file.
 */
#include <limits.h>
#include <math.h>

#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/dictionary.h"
#include "sim/cli/command.h"
#include "sim/cli/messages.h"
#include "sim/cli/output.h"
#include "sim/cli/report/report_plots.h"
#include "sim/run/results/folder.h"

static int refuse_metric(const struct pcs_report *report, const char *name)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary known = {};

    for (int g = 0; g < report->groups_n; g++) {
        const struct pcs_metrics *metrics = &report->groups[g].metrics;
        for (int i = 0; i < metrics->items_n; i++) {
            if (isfinite(metrics->items[i].value))
                pcs_dictionary_add_text(&known, metrics->items[i].name);
        }
    }
    fprintf(stderr, "pcollsim report: --plot %s: no setting has this metric; expected one of",
            pcs_quote(name).text);
    for (int i = 0; i < known.n; i++)
        fprintf(stderr, "%s %s", i > 0 ? "," : "", (const char *)pcs_dictionary_key(&known, i));
    fputc('\n', stderr);
    return PCS_EXIT_BAD;
}

static int copy_image(const void *path, FILE *out)
{
    size_t size = 0;
    [[gnu::cleanup(pcs_free)]] char *image = pcs_file_load(path, INT_MAX, &size);

    return image && fwrite(image, 1, size, out) == size ? 0 : -1;
}

static int draw(const struct pcs_chart *chart, const char *path, const char *format,
                const struct pcs_signals *signals)
{
    struct pcs_error error;
    [[gnu::cleanup(pcs_free)]] char *folder = pcs_temporary_folder(&error);
    int code = PCS_EXIT_FAILED;

    if (!folder)
        return pcs_cli_exit_code("report", PCS_FAILED, &error);
    struct pcs_plotting plotting = {
        .report = chart->layout->report,
        .signals = signals,
        .directory = {.path = folder, .staging = pcs_path("%s", folder)},
        .selection = &(struct pcs_plot_selection){.format = format},
        .medium = PCS_AS_FIGURE};
    const bool is_good = pcs_report_plot_chart(&plotting, chart) && pcs_plotting_draw(&plotting);
    if (plotting.lacks_gnuplot)
        pcs_plotting_fail("--plot needs gnuplot (Debian package gnuplot-nox)");
    else if (is_good)
        code = pcs_cli_write("report", path, copy_image,
                             pcs_path("%s/%s.%s", folder, chart->type->name, format).text);
    pcs_plot_queue_fini(&plotting.queue);
    pcs_folder_remove(folder);
    return code;
}

int pcs_report_figure(const struct pcs_report *report, const char *metric, const char *path,
                      const char *format, const struct pcs_signals *signals)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string label = {};
    [[gnu::cleanup(pcs_chart_layout_fini)]] struct pcs_chart_layout layout;
    [[gnu::cleanup(pcs_chart_fini)]] struct pcs_chart chart = {};
    const struct pcs_chart_type type = pcs_chart_type_of(metric, &label);
    struct pcs_error error;

    if (pcs_chart_layout_init(&layout, report, &error) < 0)
        return pcs_cli_exit_code("report", PCS_BAD_INPUT, &error);
    pcs_chart_init(&chart, &type, &layout);
    if (chart.points_n == 0)
        return refuse_metric(report, metric);
    if (chart.panels_n > PCS_PANELS_PER_PAGE)
        return pcs_usage_refuse(&pcs_command_report.usage,
                                "%d panels; expected at most %d, so use --where or more --lines",
                                chart.panels_n, PCS_PANELS_PER_PAGE);
    if (chart.missing_n > 0)
        fprintf(stderr,
                "pcollsim report: note: the figure leaves out %d of %d settings without %s\n",
                chart.missing_n, report->groups_n, metric);
    return draw(&chart, path, format, signals);
}
