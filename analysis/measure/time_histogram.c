#include "analysis/measure/time_histogram.h"

#include <math.h>

#define SHORTEST_S 1e-9
#define BINS_PER_OCTAVE 1024

void pcs_time_histogram_add(struct pcs_time_histogram *histogram, double time_s)
{
    const int i = time_s > SHORTEST_S
                      ? (int)fmin(BINS_PER_OCTAVE * log2(time_s / SHORTEST_S), PCS_TIME_BINS - 1)
                      : 0;
    struct pcs_time_bin *bin = &histogram->bins[i];

    if (bin->count == 0 || time_s < bin->least_s)
        bin->least_s = time_s;
    if (histogram->count == 0 || i < histogram->first)
        histogram->first = i;
    if (i > histogram->last)
        histogram->last = i;
    bin->count++;
    histogram->count++;
}

void pcs_time_histogram_clear(struct pcs_time_histogram *histogram)
{
    for (int i = histogram->first; i <= histogram->last; i++)
        histogram->bins[i].count = 0;
    histogram->count = 0;
    histogram->first = histogram->last = 0;
}
