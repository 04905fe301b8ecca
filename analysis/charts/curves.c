#include "analysis/charts/curves.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/charts/layout.h"
#include "analysis/measure/tally.h"
#include "sim/base/text/array.h"

/* With more values than this, even the first key gets panels instead of lines. */
#define SERIES_MAX 14

/* ---- sums over the runs of a setting --------------------------------------------------------- */

/** Make room for point @p i. A new point repeats @p start. */
static struct pcs_curve_point *point_at(struct pcs_curve *curve, size_t i,
                                        struct pcs_curve_point start)
{
    if (i == curve->points_n) {
        if (PCS_GROW(curve->points, curve->points_n) < 0)
            return NULL;
        curve->points[curve->points_n++] = start;
    }
    return &curve->points[i];
}

/* A run that has reached its target keeps its last time and loss, so that the mean curve ends at
 * the mean time to the target instead of following the slowest runs alone. */
static int add_loss(struct pcs_curve *sum, const struct pcs_tally *tally)
{
    const struct pcs_curve_point end_of_earlier =
        sum->points_n > 0 ? sum->points[sum->points_n - 1] : (struct pcs_curve_point){0, 0};
    struct pcs_curve_point own = {0, 0};
    size_t n = 0;

    for (uint32_t step = 0; step < tally->steps || (n > 0 && n < sum->points_n); step++) {
        if (step < tally->steps) {
            if (isnan(pcs_tally_at(tally, PCS_SERIES_LOSS, step)))
                continue;
            own = (struct pcs_curve_point){pcs_tally_at(tally, PCS_SERIES_LOSS_TIME, step),
                                           pcs_tally_at(tally, PCS_SERIES_LOSS, step)};
        }
        struct pcs_curve_point *point = point_at(sum, n++, end_of_earlier);
        if (!point)
            return -1;
        point->x += own.x;
        point->y += own.y;
    }
    sum->runs_n += n > 0;
    return 0;
}

static int add_staleness(struct pcs_curve *sum, const struct pcs_tally *tally)
{
    if (!(tally->taken > 0))
        return 0;
    const size_t greatest = (size_t)fmin(tally->figures.staleness_max, tally->steps);
    for (size_t rounds = 0; rounds <= greatest; rounds++) {
        struct pcs_curve_point *point =
            point_at(sum, rounds, (struct pcs_curve_point){(double)rounds, 0});
        if (!point)
            return -1;
        point->y += tally->by_staleness[rounds];
    }
    sum->runs_n++;
    return 0;
}

static int add_run(struct pcs_curve curves[PCS_CURVE_TYPES], const struct pcs_run *run,
                   struct pcs_error *error)
{
    struct pcs_tally tally;
    int rc = pcs_tally_read(run, run->warmup, &tally, error);

    if (rc == 0 && (add_loss(&curves[PCS_CURVE_LOSS], &tally) < 0 ||
                    add_staleness(&curves[PCS_CURVE_STALENESS], &tally) < 0))
        rc = pcs_error_set(error, "out of memory");
    pcs_tally_fini(&tally);
    return rc;
}

/* The curve ends where a run has diverged. */
static void average_loss(struct pcs_curve *loss)
{
    size_t n = 0;

    for (; n < loss->points_n && isfinite(loss->points[n].y); n++) {
        loss->points[n].x /= loss->runs_n;
        loss->points[n].y /= loss->runs_n;
    }
    loss->points_n = n;
}

/* ---- lines and panels ------------------------------------------------------------------------ */

/* The kind and the keys that only some kinds have give the lines, and the others give panels. If
 * there is only one kind, the first key gives lines too. */
static int lay_out(struct pcs_curves *curves)
{
    const struct pcs_settings *settings = curves->settings;

    if (pcs_classes_init(&curves->series, curves->report->groups_n) < 0 ||
        pcs_classes_init(&curves->panels, curves->report->groups_n) < 0 ||
        pcs_chart_split(&curves->series, settings, &settings->keys[0]) < 0)
        return -1;
    for (int k = 0; k < settings->telling_n; k++) {
        const struct pcs_dimension *key = settings->telling[k];
        const bool is_series = pcs_chart_is_of_kind(key) || (k == 0 && key->levels_n <= SERIES_MAX);
        if (key != settings->keys &&
            pcs_chart_split(is_series ? &curves->series : &curves->panels, settings, key) < 0)
            return -1;
    }
    return pcs_classes_finish_labels(&curves->series) < 0
               ? -1
               : pcs_classes_finish_labels(&curves->panels);
}

static int link_panels(struct pcs_curves *curves)
{
    int *next = calloc((size_t)curves->report->groups_n, sizeof *next);

    curves->next_in_panel = next;
    for (int g = curves->report->groups_n - 1; next && g > 0; g--) {
        const int first = curves->panels.first[curves->panels.of[g]];
        if (g != first) {
            next[g] = next[first];
            next[first] = g;
        }
    }
    return next ? 0 : -1;
}

int pcs_curves_init(struct pcs_curves *curves, const struct pcs_report *report,
                    const struct pcs_settings *settings, struct pcs_error *error)
{
    *curves =
        (struct pcs_curves){.report = report,
                            .settings = settings,
                            .of_group = calloc((size_t)report->groups_n, sizeof *curves->of_group)};
    if (!curves->of_group || lay_out(curves) < 0 || link_panels(curves) < 0)
        return pcs_error_set(error, "out of memory");
    for (int g = 0; g < report->groups_n; g++) {
        for (int i = 0; i < report->groups[g].members_n; i++) {
            const struct pcs_run *run = &report->runs[report->groups[g].members[i]];
            if (run->has_steps && add_run(curves->of_group[g], run, error) < 0)
                return -1;
        }
        average_loss(&curves->of_group[g][PCS_CURVE_LOSS]);
    }
    return 0;
}

void pcs_curves_fini(struct pcs_curves *curves)
{
    for (int g = 0; curves->of_group && g < curves->report->groups_n; g++) {
        for (int type = 0; type < PCS_CURVE_TYPES; type++)
            free(curves->of_group[g][type].points);
    }
    free(curves->of_group);
    free(curves->next_in_panel);
    pcs_classes_fini(&curves->series);
    pcs_classes_fini(&curves->panels);
}

const char *pcs_curves_name(const struct pcs_curves *curves, enum pcs_curve_type type)
{
    for (int g = 0; g < curves->report->groups_n; g++) {
        if (curves->of_group[g][type].points_n > 0)
            return type == PCS_CURVE_LOSS ? "loss" : "staleness-distribution";
    }
    return NULL;
}
