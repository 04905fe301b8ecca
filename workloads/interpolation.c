#include "workloads/interpolation.h"

#include <math.h>
#include <stdcountof.h>

void pcs_interpolation_init(struct pcs_interpolation *table,
                            double (*function)(const void *context, double x), const void *context)
{
    constexpr int CELLS = 1 << PCS_INTERPOLATION_BITS;
    double x = PCS_INTERPOLATION_LEAST, y = function(context, x);

    for (int i = 1; i < (int)countof(table->cells); i++) {
        const double end = ldexp(PCS_INTERPOLATION_LEAST * (CELLS + i % CELLS) / CELLS, i / CELLS);
        const double end_y = function(context, end), slope = (end_y - y) / (end - x);
        table->cells[i - 1] = (struct pcs_line){y - slope * x, slope};
        x = end;
        y = end_y;
    }
    table->cells[countof(table->cells) - 1] = (struct pcs_line){.offset = y};
}
