#include "sim/run/rank/compute_limit.h"

#include <math.h>
#include <stdlib.h>

struct pcs_compute_limit {
    int parts;
    uint32_t warmup;
    double limit_s;
    uint64_t parts_n, dropped_n;
};

struct pcs_compute_limit *pcs_compute_limit_create(const struct pcs_scenario *scenario,
                                                   double limit_s)
{
    struct pcs_compute_limit *l = calloc(1, sizeof *l);
    if (!l)
        return NULL;
    l->parts = (int)scenario->compute_parts;
    l->limit_s = limit_s;
    l->warmup = scenario->warmup;
    return l;
}

void pcs_compute_limit_destroy(struct pcs_compute_limit *l)
{
    free(l);
}

double pcs_compute_limit_cut(struct pcs_compute_limit *l, uint32_t step, const double *ends_s)
{
    const double end_s = ends_s[l->parts - 1];
    int done = l->parts;
    while (done > 0 && ends_s[done - 1] > l->limit_s)
        done--;
    if (step >= l->warmup) {
        l->parts_n += (uint64_t)l->parts;
        l->dropped_n += (uint64_t)(l->parts - done);
    }
    return done < l->parts ? end_s - l->limit_s : 0;
}

double pcs_compute_limit_dropped(const struct pcs_compute_limit *l)
{
    return l->parts_n > 0 ? (double)l->dropped_n / (double)l->parts_n : (double)NAN;
}
