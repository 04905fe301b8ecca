/*
 * The gnuplot commands of the trade-off: a panel for each job.
 */
#include "analysis/charts/panels.h"
#include "analysis/charts/tradeoff.h"

void pcs_tradeoff_write_script(const struct pcs_tradeoff *tradeoff, FILE *out)
{
    const struct pcs_tradeoff_point *points = tradeoff->points;
    struct pcs_panel_page page = pcs_panels_plan(&tradeoff->jobs);
    int panel = 0;

    fprintf(out,
            "\nset xlabel 'mean staleness (steps)'\nset ylabel 'speedup of %s'\n"
            "set offsets 0.1, 0.1, 0.1, 0.1\nset xrange [0:0.1<*]\nset yrange [*<0.9:1.1<*]\n"
            "x_of(job) = column(1) == job ? column(3) : NaN\n",
            tradeoff->basis.name);
    pcs_panels_put_legend_place(&page, &tradeoff->kinds, 1, out);
    for (int i = 0; i < tradeoff->points_n; i++) {
        if (i > 0 && points[i].job == points[i - 1].job)
            continue;
        if (panel > 0 && panel % PCS_PANELS_PER_PAGE == 0)
            pcs_panels_end_page(out);
        if (panel % PCS_PANELS_PER_PAGE == 0)
            pcs_panels_begin_page(&page, 1 + panel / PCS_PANELS_PER_PAGE, out);
        panel++;
        pcs_panels_put_title(&tradeoff->jobs, points[i].job, out);
        fprintf(out,
                "    plot csv using (x_of(%d)):6:2 with labels point offset 1, 0.5 notitle, \\\n"
                "         csv using (column(9) > 0 ? x_of(%d) : NaN):6 with lines notitle\n",
                points[i].job + 1, points[i].job + 1);
    }
    pcs_panels_end_page(out);
}
