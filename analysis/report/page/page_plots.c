#include "analysis/report/page/page_plots.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/html/page.h"
#include "analysis/report/speedup_basis.h"

/* An image shrinks to this share of its width at most, so that its text stays legible. */
#define LEAST_SCALE 0.65
/* Two images of up to this width share a row. */
#define HALF_WIDTH_MAX 690

static void add(struct pcs_page_plots *plots, const char *name, const char *caption)
{
    plots->items[plots->n++] = (struct pcs_page_plot){.name = name, .caption = caption};
}

static void add_speed(struct pcs_page_plots *plots, const struct pcs_report *report)
{
    const struct pcs_speedup_basis basis = pcs_report_speedup_basis(report);
    const bool has_speedup = pcs_report_has_metric(report, basis.metric);

    if (basis.subject == PCS_SPEEDUP_TARGET)
        add(plots, "time-to-target", "Time to the target loss");
    else if (basis.subject == PCS_SPEEDUP_LATENCY && has_speedup)
        add(plots, "speedup-latency", "Speedup of the call latency");
    else if (basis.subject == PCS_SPEEDUP_LATENCY)
        add(plots, "latency", "Mean call latency");
    else if (has_speedup)
        add(plots, "speedup-goodput", "Speedup of the goodput");
    else
        add(plots, "goodput", "Goodput");
}

struct pcs_page_plots pcs_page_plots_choose(const struct pcs_report *report)
{
    struct pcs_page_plots plots = {};

    if (report->groups_n > 1)
        add(&plots, "map", "Map of the speedups");
    if (report->runs_n == 1 && report->runs->has_steps && pcs_report_has_staleness(report)) {
        add(&plots, "staleness", "Distribution of staleness");
        add(&plots, "staleness-ranks", "Staleness of each rank");
    } else if (report->groups_n > PCS_PAGE_PLOTS_SETTINGS_MAX) {
        plots.absence = "There are too many settings for plots other than a map. Average some with "
                        "--by, or write all plots with --plots.";
    } else if (report->groups_n > 1) {
        if (pcs_report_has_staleness(report))
            add(&plots, "tradeoff", "Speedup against mean staleness");
        else if (pcs_report_has_metric(report, "speedup_goodput"))
            add(&plots, "step-time", "Step time");
        add_speed(&plots, report);
        if (pcs_report_has_staleness(report))
            add(&plots, "staleness", "Mean staleness");
        if (pcs_report_has_metric(report, "loss_final")) {
            add(&plots, "final-loss", "Final loss");
            add(&plots, "loss", "Loss against time");
        }
    }
    return plots;
}

void pcs_page_plots_fini(struct pcs_page_plots *plots)
{
    for (int i = 0; i < plots->n; i++)
        free(plots->items[i].image);
}

static void put_base64(const unsigned char *bytes, size_t size, FILE *out)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    for (size_t i = 0; i < size; i += 3) {
        unsigned group = 0;
        for (size_t k = 0; k < 3; k++)
            group = group << 8U | (i + k < size ? bytes[i + k] : 0U);
        for (size_t k = 0; k < 4; k++)
            fputc(i + k <= size ? digits[group >> (18 - 6 * k) & 63U] : '=', out);
    }
}

static void put_plot(const struct pcs_page_plot *plot, FILE *out)
{
    fputs(plot->width <= HALF_WIDTH_MAX ? "<figure class=\"half\">\n" : "<figure>\n", out);
    fprintf(out,
            "<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"%s\">"
            "<img alt=\"Plot: %s. The table of all figures has the values of each setting.\"",
            plot->caption, plot->caption);
    if (plot->width > 0)
        fprintf(out, " width=\"%d\" style=\"--least:%.0fpx\"", plot->width,
                LEAST_SCALE * plot->width);
    fprintf(out, " src=\"data:image/%s;base64,", plot->is_png ? "png" : "svg+xml");
    put_base64((const unsigned char *)plot->image, plot->size, out);
    fputs("\"></div>\n", out);
    if (plot->has_more_pages)
        pcs_page_element(out, "figcaption", "These are the first panels; --plots writes all.");
    fputs("</figure>\n", out);
}

static bool is_map(const struct pcs_page_plot *plot)
{
    return strcmp(plot->name, "map") == 0;
}

void pcs_page_plots_put_map(const struct pcs_page_plots *plots, FILE *out)
{
    if (plots->items->image && is_map(plots->items))
        put_plot(plots->items, out);
}

bool pcs_page_plots_put(const struct pcs_page_plots *plots, FILE *out)
{
    bool has_images = false;

    for (int i = 0; i < plots->n; i++)
        has_images |= plots->items[i].image != NULL;
    if (!has_images && !plots->absence)
        return false;
    pcs_page_element(out, "h2", "Plots");
    if (plots->absence)
        pcs_page_element(out, "p", "%s", plots->absence);
    for (int i = 0; i < plots->n; i++) {
        if (plots->items[i].image && !is_map(&plots->items[i]))
            put_plot(&plots->items[i], out);
    }
    if (has_images)
        pcs_page_element(out, "p class=\"note\"",
                         "With --plots DIR, pcollsim report writes these and other plots as files, "
                         "each with its script and data.");
    return true;
}
