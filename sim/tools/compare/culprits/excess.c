#include "sim/tools/compare/culprits/excess.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <gsl/gsl_statistics_double.h>

/* A stall that spans a few steps counts as one event, unless the log would have too few blocks. */
#define BLOCK_STEPS 4
#define BLOCKS_MIN 12
#define BLOCKS_MAX 128
/* The cap, as a share of the step's median. */
#define CAP 0.25
/* The bound is minimised over tilts that fall from this multiple of the best one for normal sums.
 */
#define FIRST_TILT 8
#define TILTS 32

static void add_step(struct pcs_excess *tables, const double *times_s, size_t step, double *scratch)
{
    const size_t ranks = tables->units, first = step / tables->block_steps * ranks;

    memcpy(scratch, times_s, ranks * sizeof *scratch);
    /* The lower median is a healthy rank's even if half of the ranks are slow. */
    const double median_s = gsl_stats_select(scratch, 1, ranks, (ranks - 1) / 2);
    for (size_t r = 0; r < ranks; r++) {
        const double excess_s = MAX(times_s[r] - median_s, 0);
        tables[PCS_EXCESS_WHOLE].sums_s[first + r] += excess_s;
        tables[PCS_EXCESS_CAPPED].sums_s[first + r] += MIN(excess_s, CAP * median_s);
    }
}

int pcs_excess_init(struct pcs_excess tables[PCS_EXCESS_KINDS], const struct pcs_step_times *times)
{
    const size_t steps = times->steps, shortest = howmany(steps, BLOCKS_MAX);
    const size_t block_steps = MAX(MIN(BLOCK_STEPS, steps / BLOCKS_MIN), shortest);
    const size_t blocks = howmany(steps, block_steps);
    double *scratch = calloc(times->ranks, sizeof *scratch);
    int rc = scratch ? 0 : -1;

    for (int kind = 0; kind < PCS_EXCESS_KINDS; kind++) {
        tables[kind] = (struct pcs_excess){times->ranks, blocks, block_steps,
                                           calloc(blocks * times->ranks, sizeof(double))};
        if (!tables[kind].sums_s)
            rc = -1;
    }
    for (size_t t = 0; rc == 0 && t < steps; t++)
        add_step(tables, &times->at[t * times->ranks], t, scratch);
    free(scratch);
    return rc;
}

int pcs_excess_init_units(struct pcs_excess *units, const struct pcs_excess *ranks, size_t size)
{
    *units = *ranks;
    units->units = ranks->units / size;
    units->sums_s = calloc(units->blocks * units->units, sizeof *units->sums_s);
    if (!units->sums_s)
        return -1;
    for (size_t b = 0; b < units->blocks; b++)
        for (size_t r = 0; r < units->units * size; r++)
            units->sums_s[b * units->units + r / size] +=
                ranks->sums_s[b * ranks->units + r] / (double)size;
    return 0;
}

void pcs_excess_double_blocks(struct pcs_excess *table)
{
    const size_t units = table->units;

    for (size_t b = 1; b < table->blocks; b++) {
        double *joined_s = &table->sums_s[b / 2 * units];
        for (size_t u = 0; u < units; u++)
            joined_s[u] = (b % 2 == 1 ? joined_s[u] : 0) + table->sums_s[b * units + u];
    }
    table->blocks = howmany(table->blocks, 2);
    table->block_steps *= 2;
}

void pcs_excess_fini(struct pcs_excess *table)
{
    free(table->sums_s);
    table->sums_s = NULL;
}

double pcs_excess_total_s(const struct pcs_excess *table, size_t unit)
{
    double total_s = 0;

    for (size_t b = 0; b < table->blocks; b++)
        total_s += table->sums_s[b * table->units + unit];
    return total_s;
}

/* @return log E[exp(tilt * total)] if each block's sum is that of a random unit */
static double log_moment(const struct pcs_excess *table, double tilt)
{
    double result = 0;

    for (size_t b = 0; b < table->blocks; b++) {
        const double *sums_s = &table->sums_s[b * table->units];
        const double greatest_s = gsl_stats_max(sums_s, 1, table->units);
        double sum = 0;
        for (size_t u = 0; u < table->units; u++)
            sum += exp(tilt * (sums_s[u] - greatest_s));
        result += tilt * greatest_s + log(sum / (double)table->units);
    }
    return result;
}

/* This is Chernoff's bound, which also holds where a few long pauses make up the totals. Every tilt
 * gives a valid bound, and there is a single minimum. */
double pcs_excess_bound_s(const struct pcs_excess *table, double chance)
{
    const double surprise = log((double)table->units / chance);
    double variance = 0, bound_s = INFINITY;

    for (size_t b = 0; b < table->blocks; b++)
        variance +=
            gsl_stats_tss(&table->sums_s[b * table->units], 1, table->units) / (double)table->units;
    if (!(variance > 0))
        return INFINITY;
    double tilt = FIRST_TILT * sqrt(2 * surprise / variance);
    for (int i = 0; i < TILTS; i++) {
        const double next_s = (log_moment(table, tilt) + surprise) / tilt;
        if (next_s > bound_s)
            break;
        bound_s = next_s;
        tilt /= M_SQRT2;
    }
    return bound_s;
}
