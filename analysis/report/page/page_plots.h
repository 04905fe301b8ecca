/*
 * The plots on the page of a report: which they are, and how they are shown.
 * The caller draws them, because that takes another program.
 */
#ifndef PCS_ANALYSIS_REPORT_PAGE_PAGE_PLOTS_H
#define PCS_ANALYSIS_REPORT_PAGE_PAGE_PLOTS_H

#include "analysis/report/report.h"

#define PCS_PAGE_PLOTS_MAX 6
/** More settings take long to draw, and no single image could show them. */
#define PCS_PAGE_PLOTS_SETTINGS_MAX 500

struct pcs_page_plot {
    const char *name;    /**< of its files under `report --plots`, without the extension */
    const char *caption; /**< for those who cannot see the image, which has its own title */
    char *image;         /**< the bytes of the file, owned; NULL if the plot was not drawn */
    size_t size;
    bool is_png;         /**< otherwise it is SVG */
    int width;           /**< in pixels of the page; 0 if it is not known */
    bool has_more_pages; /**< the image has only the first panels */
};

struct pcs_page_plots {
    struct pcs_page_plot items[PCS_PAGE_PLOTS_MAX];
    int n;
    const char *absence; /**< a sentence that says why plots are missing, or NULL */
};

/** Choose the plots of a finished report, without their images. */
struct pcs_page_plots pcs_page_plots_choose(const struct pcs_report *report);
void pcs_page_plots_fini(struct pcs_page_plots *plots);

/** Write the map, if there is one. It stands before the table. */
void pcs_page_plots_put_map(const struct pcs_page_plots *plots, FILE *out);

/** Write the other images as a part of the page. Nothing in them can run or be fetched.
 *  @return whether there is such a part */
bool pcs_page_plots_put(const struct pcs_page_plots *plots, FILE *out);

#endif
