/*
 * The test for waiting and the split of the variance, on seeded random jobs. PCS_IMPORT_LOGS sets
 * the number of logs of each kind and size, and --verbose prints the shares that are refused.
 */
#include <criterion/criterion.h>
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>

#include <gsl/gsl_randist.h>

#include "workloads/import/import.h"

enum kind {
    EVEN,
    UNEVEN,
    CHECKPOINT,
    RANK_0_SAVES,
    WARM_UP,
    REGULAR_PAUSES,
    RANDOM_PAUSES,
    LENGTHS,
    SLOW_RANK,
    KINDS
};

static const struct {
    int ranks;
    uint32_t steps;
} sizes[] = {{2, 20}, {4, 10}, {4, 20}, {8, 45}, {8, 200}};

static double draw(gsl_rng *rng, enum kind kind, int rank, uint32_t step, double level)
{
    static const double warm_up[] = {20, 4, 2, 1.5, 1.2};
    const double seconds = 0.5 * gsl_ran_lognormal(rng, 0, kind == UNEVEN ? 0.15 : 0.02);

    switch (kind) {
    case CHECKPOINT:
    case RANK_0_SAVES:
        return seconds + 5 * (step % 50 == 7 && (kind == CHECKPOINT || rank == 0));
    case WARM_UP:
        return seconds * (step < 5 ? warm_up[step] : 1);
    case REGULAR_PAUSES:
        return seconds + 0.3 * ((int)step % 20 == rank);
    case RANDOM_PAUSES:
        return seconds + gsl_ran_bernoulli(rng, 0.02);
    case LENGTHS:
        return seconds * level;
    default:
        return seconds * (kind == SLOW_RANK && rank == 1 ? 1.5 : 1);
    }
}

static void fill(struct pcs_delay_table *table, gsl_rng *rng, enum kind kind)
{
    for (uint32_t step = 0; step < table->steps; step++) {
        const double level = gsl_ran_lognormal(rng, 0, 0.25);
        for (int rank = 0; rank < table->ranks; rank++)
            table->values[rank * table->steps + step] = draw(rng, kind, rank, step, level);
    }
}

/* Every rank waits for the slowest, and reads its clock a little late. */
static void synchronise(struct pcs_delay_table *table, gsl_rng *rng, double lag_s)
{
    double lags[8] = {};

    for (uint32_t step = 0; step < table->steps; step++) {
        double slowest = 0;
        for (int rank = 0; rank < table->ranks; rank++)
            slowest = fmax(slowest, pcs_trace_at(table, rank, step));
        for (int rank = 0; rank < table->ranks; rank++) {
            const double lag = gsl_ran_exponential(rng, lag_s);
            table->values[rank * table->steps + step] = slowest + lag - lags[rank];
            lags[rank] = lag;
        }
    }
}

/* @param lag_s  0 for logs without waiting */
static double share_refused(size_t size, enum kind kind, double lag_s)
{
    const char *count = getenv("PCS_IMPORT_LOGS");
    const long logs =
        count ? strtol(count, NULL, 10) : (lag_s > 0 ? 4000 : 40000) / sizes[size].steps;
    struct pcs_delay_table *table =
        pcs_delay_table_create_trace(sizes[size].ranks, sizes[size].steps);
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    double refused = 0;

    if (logs < 1)
        abort();
    gsl_rng_set(rng, 1 + kind);
    for (long i = 0; i < logs; i++) {
        fill(table, rng, kind);
        if (lag_s > 0)
            synchronise(table, rng, lag_s);
        refused += pcs_trace_holds_waiting(table);
    }
    cr_log_info("%d x %u, kind %d, lag %g: %.2f %%", table->ranks, table->steps, kind, lag_s,
                100 * refused / logs);
    gsl_rng_free(rng);
    pcs_delay_table_destroy(table);
    return refused / logs;
}

Test(waiting, at_most_one_percent_of_good_logs_are_refused)
{
    for (size_t size = 0; size < countof(sizes); size++) {
        for (enum kind kind = EVEN; kind < KINDS; kind++)
            cr_expect_leq(share_refused(size, kind, 0), 0.01, "size %zu, kind %d", size, kind);
    }
}

/* Clocks that are read 20 ms apart look like independent times in the shortest logs. */
Test(waiting, whole_steps_are_refused)
{
    for (size_t size = 0; size < countof(sizes); size++) {
        for (enum kind kind = EVEN; kind < KINDS; kind++) {
            const double with_lag = share_refused(size, kind, 0.02);
            cr_expect_eq(share_refused(size, kind, 0.001), 1, "size %zu, kind %d", size, kind);
            cr_expect(sizes[size].steps < 45 || with_lag >= 0.99, "size %zu, kind %d", size, kind);
        }
    }
}

Test(spread, each_cause_has_its_own_part)
{
    struct pcs_delay_table *table = pcs_delay_table_create_trace(4, 2000);
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);

    fill(table, rng, UNEVEN);
    struct pcs_trace_spread spread = pcs_trace_spread(table);
    cr_expect(spread.steps == 0 && spread.ranks == 0);
    cr_expect_float_eq(spread.rest, 0.15, 0.005);
    fill(table, rng, LENGTHS);
    cr_expect_float_eq(pcs_trace_spread(table).steps, 0.254, 0.015);
    fill(table, rng, SLOW_RANK);
    cr_expect_float_eq(pcs_trace_spread(table).ranks, 0.5 * sqrt(3.0 / 16) / 1.125, 0.002);
    gsl_rng_free(rng);
    pcs_delay_table_destroy(table);
}
