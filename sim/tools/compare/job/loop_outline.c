#include "sim/tools/compare/job/loop_outline.h"

#include <math.h>

/* Figures count as equal up to this ratio. */
#define RATIO_MAX 1.25
/* Where a run begins and ends changes its count of a periodic collective by up to this much. */
#define EDGE_STEPS 1.5

struct pcs_loop_outline pcs_loop_outline_of(const struct pcs_import_result *measured)
{
    const struct pcs_delay_table *table = measured->table;
    const struct pcs_loop_collectives *loop = &measured->loop;
    const double n = table->steps;

    return (struct pcs_loop_outline){
        .steps = table->steps,
        .synchronized_share =
            loop->is_recorded || loop->barriers ? loop->synchronized_steps / n : (double)NAN,
        .gradient_bytes = measured->source == PCS_SOURCE_RECORDING && measured->gradient_bytes > 0
                              ? (double)measured->gradient_bytes
                              : (double)NAN};
}

static bool differ(double a, double b, double by_chance)
{
    return fabs(a - b) > by_chance && fmax(a, b) > RATIO_MAX * fmin(a, b);
}

void pcs_loop_list_differences(const struct pcs_loop_outline *real,
                               const struct pcs_loop_outline *expected, struct pcs_string *list)
{
    if (differ(real->synchronized_share, expected->synchronized_share,
               EDGE_STEPS / fmin(real->steps, expected->steps)))
        pcs_string_add(list, "other collectives in %.3g %% of its steps instead of %.3g %%",
                       100 * real->synchronized_share, 100 * expected->synchronized_share);
    if (differ(real->gradient_bytes, expected->gradient_bytes, 0))
        pcs_string_add(list, "%sa gradient of %.0f bytes instead of %.0f",
                       pcs_string_separator(list, ", and "), real->gradient_bytes,
                       expected->gradient_bytes);
}
