#include "analysis/measure/mser.h"

#include <math.h>

#include <gsl/gsl_rstat.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"

#define BATCH 5
#define VALUES_MIN 20

bool pcs_mser5(const double *values, size_t n, size_t *cut)
{
    const size_t batches = n / BATCH;
    double least = INFINITY;
    size_t best = 0;

    if (n < VALUES_MIN)
        return false;
    gsl_rstat_workspace *rest = pcs_or_exit(gsl_rstat_alloc());
    for (size_t first = batches; first-- > 0;) {
        const double kept = (double)(batches - first);
        gsl_rstat_add(gsl_stats_mean(values + first * BATCH, 1, BATCH), rest);
        const double score = gsl_rstat_variance(rest) * (kept - 1) / (kept * kept);
        if (first <= batches / 2 && score <= least) { /* The earliest of equal cuts wins. */
            least = score;
            best = first;
        }
    }
    gsl_rstat_free(rest);
    *cut = best * BATCH;
    return best < batches / 2;
}
