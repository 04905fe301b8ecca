#include "sim/cli/report/report_html.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/report/page/report_page.h"
#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/cli/report/report_plots.h"
#include "sim/run/results/folder.h"

/* A larger SVG file gives way to the PNG file, whose size does not grow with the points. */
#define SVG_SIZE_MAX 200000

/** Read the image of a plot. A plot for which the report has no data has no file. */
static enum pcs_plots_outcome load(struct pcs_page_plot *plot, const char *folder,
                                   const char *format)
{
    size_t size = 0;
    char *image =
        pcs_file_load(pcs_path("%s/%s.%s", folder, plot->name, format).text, INT_MAX, &size);

    if (size == 0) {
        const bool is_absent = !image && errno == ENOENT;
        free(image);
        return is_absent ? PCS_PLOTS_DRAWN : PCS_PLOTS_FAILED;
    }
    free(plot->image);
    plot->image = image;
    plot->size = size;
    plot->is_png = strcmp(format, "png") == 0;
    plot->has_more_pages = pcs_path_has(folder, pcs_path("%s-page-2.%s", plot->name, format).text);
    return PCS_PLOTS_DRAWN;
}

static int width_of_svg(const char *svg)
{
    static const char box[] = "viewBox=\"0 0 ";
    const char *found = strstr(svg, box);

    return found ? (int)strtol(found + strlen(box), NULL, 10) : 0;
}

/** Draw and load the plots that have no image yet, or one that is too large. */
static enum pcs_plots_outcome draw(const struct pcs_report *report, struct pcs_page_plots *plots,
                                   const char *folder, const char *format,
                                   const struct pcs_signals *signals)
{
    const bool is_svg = strcmp(format, "svg") == 0;
    const char *names[PCS_PAGE_PLOTS_MAX + 1] = {NULL};
    struct pcs_page_plot *wanted[PCS_PAGE_PLOTS_MAX];
    int n = 0;

    for (int i = 0; i < plots->n; i++) {
        if (is_svg || plots->items[i].size > SVG_SIZE_MAX) {
            names[n] = plots->items[i].name;
            wanted[n++] = &plots->items[i];
        }
    }
    const struct pcs_plot_selection selection = {
        .names = names, .format = format, .folder = folder};
    enum pcs_plots_outcome outcome =
        n > 0 ? pcs_report_draw_selection(report, &selection, signals) : PCS_PLOTS_DRAWN;
    for (int i = 0; i < n && outcome == PCS_PLOTS_DRAWN; i++) {
        outcome = load(wanted[i], folder, format);
        if (is_svg && wanted[i]->image)
            wanted[i]->width = width_of_svg(wanted[i]->image);
    }
    return outcome;
}

/** The folder is gone before any of the page is written, because a closed pipe ends the process. */
static enum pcs_plots_outcome draw_in_temporary_folder(const struct pcs_report *report,
                                                       struct pcs_page_plots *plots)
{
    struct pcs_signals signals;
    struct pcs_error error;
    enum pcs_plots_outcome outcome;

    pcs_signals_hold(&signals);
    char *folder = pcs_temporary_folder(&error);
    if (folder) {
        outcome = draw(report, plots, folder, "svg", &signals);
        if (outcome == PCS_PLOTS_DRAWN)
            outcome = draw(report, plots, folder, "png", &signals);
        pcs_folder_remove(folder);
        free(folder);
    } else {
        if (errno == ENOMEM)
            pcs_exit_without_memory();
        outcome = PCS_PLOTS_FAILED;
        fprintf(stderr, "pcollsim report: %s; set TMPDIR to a writable directory for the plots\n",
                error.text);
    }
    pcs_signals_release(&signals);
    return outcome;
}

int pcs_report_html(const struct pcs_report *report, FILE *out)
{
    struct pcs_page_plots plots = pcs_page_plots_choose(report);
    const enum pcs_plots_outcome outcome =
        plots.n > 0 ? draw_in_temporary_folder(report, &plots) : PCS_PLOTS_DRAWN;

    if (outcome == PCS_PLOTS_NO_GNUPLOT)
        plots.absence = "This page has no plots, because gnuplot is not installed (Debian package "
                        "gnuplot-nox).";
    else if (outcome == PCS_PLOTS_FAILED)
        plots.absence = "Plots are missing, because drawing them with gnuplot failed. The messages "
                        "of pcollsim report say why.";
    if (outcome != PCS_PLOTS_INTERRUPTED)
        pcs_report_page(report, &plots, out);
    pcs_page_plots_fini(&plots);
    return outcome == PCS_PLOTS_INTERRUPTED ? -2 : 0;
}
