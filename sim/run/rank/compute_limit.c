#include "sim/run/rank/compute_limit.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* The limit is found as the released code of the authors does: steps 6 to 49 run in full, and of
   200 values the one is taken that would have been best in them. */
#define FIRST 6
#define SEEN (PCS_LIMIT_WARMUP - FIRST)
#define VALUES 200

struct pcs_compute_limit {
    int ranks, parts;
    uint32_t warmup;
    double limit_s;         /* negative: not found yet */
    double *ends_s;         /* of the parts of steps FIRST and after, rank by rank; or NULL */
    double first_s, last_s; /* when rank 0 began the first and the last of these steps */
    uint64_t parts_n, dropped_n;
};

struct pcs_compute_limit *pcs_compute_limit_create(const struct pcs_scenario *scenario)
{
    struct pcs_compute_limit *l = calloc(1, sizeof *l);
    if (!l)
        return NULL;
    l->ranks = scenario->ranks;
    l->parts = (int)scenario->compute_parts;
    l->limit_s = scenario->compute_limit_s;
    l->warmup =
        l->limit_s < 0 && scenario->warmup < PCS_LIMIT_WARMUP ? PCS_LIMIT_WARMUP : scenario->warmup;
    if (l->limit_s >= 0)
        return l;
    l->ends_s = calloc((size_t)SEEN * (size_t)l->ranks * (size_t)l->parts, sizeof *l->ends_s);
    if (l->ends_s)
        return l;
    free(l);
    return NULL;
}

void pcs_compute_limit_destroy(struct pcs_compute_limit *l)
{
    if (!l)
        return;
    free(l->ends_s);
    free(l);
}

/* ---- finding it -------------------------------------------------------------------------------
 */

static double *ends_of(const struct pcs_compute_limit *l, int step, int rank)
{
    return l->ends_s + ((size_t)step * (size_t)l->ranks + (size_t)rank) * (size_t)l->parts;
}

static double longest_of(const struct pcs_compute_limit *l, int step)
{
    double longest_s = 0;
    for (int r = 0; r < l->ranks; r++)
        longest_s = fmax(longest_s, ends_of(l, step, r)[l->parts - 1]);
    return longest_s;
}

/* By how much a step would have been more worth: less is done, in less time. */
static double gain(const struct pcs_compute_limit *l, int step, double limit_s, double overhead_s)
{
    const double longest_s = longest_of(l, step);
    double latest_s = 0;
    int done = 0;
    for (int i = 0; i < l->ranks * l->parts; i++) {
        const double end_s = ends_of(l, step, 0)[i];
        if (end_s >= limit_s)
            continue;
        latest_s = fmax(latest_s, end_s);
        done++;
    }
    const double shorter = (longest_s - latest_s) / (longest_s + overhead_s);
    return (double)done / l->ranks / l->parts / (1 - shorter) - 1;
}

static void find(struct pcs_compute_limit *l)
{
    double low_s = INFINITY, high_s = 0, longest_s = 0, best = 0;
    for (int step = 0; step < SEEN; step++) {
        for (int r = 0; r < l->ranks; r++)
            low_s = fmin(low_s, ends_of(l, step, r)[l->parts - 1]);
        high_s = fmax(high_s, longest_of(l, step));
        longest_s += longest_of(l, step) / SEEN;
    }
    const double overhead_s = fmax((l->last_s - l->first_s) / (SEEN - 1) - longest_s, 0);
    l->limit_s = high_s; /* nothing is left out, if that is best */
    for (int i = 0; i < VALUES; i++) {
        const double limit_s = low_s + (high_s - low_s) * i / (VALUES - 1);
        double mean = 0;
        for (int step = 0; step < SEEN; step++)
            mean += gain(l, step, limit_s, overhead_s) / SEEN;
        if (mean > best) {
            best = mean;
            l->limit_s = limit_s;
        }
    }
}

/* ---- a step -----------------------------------------------------------------------------------
 */

static void note(struct pcs_compute_limit *l, int rank, uint32_t step, double begin_s,
                 const double *ends_s)
{
    if (step < FIRST)
        return;
    memcpy(ends_of(l, (int)step - FIRST, rank), ends_s, (size_t)l->parts * sizeof *ends_s);
    if (rank == 0 && step == FIRST)
        l->first_s = begin_s;
    if (rank == 0)
        l->last_s = begin_s;
}

double pcs_compute_limit_cut(struct pcs_compute_limit *l, int rank, uint32_t step, double begin_s,
                             const double *ends_s)
{
    const double end_s = ends_s[l->parts - 1];
    int done = l->parts;
    if (l->ends_s && step < PCS_LIMIT_WARMUP) {
        note(l, rank, step, begin_s, ends_s);
    } else {
        if (l->limit_s < 0)
            find(l);
        while (done > 0 && ends_s[done - 1] > l->limit_s)
            done--;
    }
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
