#include "sim/tools/compare/culprits/excess.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <gsl/gsl_sort_double.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"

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

/* Bounds on the probability that a test accuses one of equal ranks. The real probability is about a
 * tenth of the bound, but reaches it in a short log. */
#define CHANCE 0.02
#define CHANCE_OF_FURTHER_TESTS 0.004
#define SHORT_LOG_STEPS 32

/* Blocks grow while the ordinary units are slow for longer than a block. A longer episode than the
 * longest block counts as a fault in any job. */
#define CORRELATION_MAX 0.15
#define GROWN_BLOCK_STEPS 32
#define GROWN_BLOCKS_MIN 6
/* Units with this part of the greatest surplus are not ordinary, and neither are the first few. */
#define SURPLUS_PART 0.5
#define LEADING_UNITS 3

/* Each rank of a slow node has at least this part of the node's surplus. */
#define MEMBER_PART 0.5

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

void pcs_excess_init(struct pcs_excess tables[PCS_EXCESS_KINDS], const struct pcs_step_times *times)
{
    const size_t steps = times->steps, shortest = howmany(steps, BLOCKS_MAX);
    const size_t block_steps = MAX(MIN(BLOCK_STEPS, steps / BLOCKS_MIN), shortest);
    const size_t blocks = howmany(steps, block_steps);
    [[gnu::cleanup(pcs_free)]] double *scratch = PCS_NEW(double, times->ranks);

    for (int kind = 0; kind < PCS_EXCESS_KINDS; kind++)
        tables[kind] = (struct pcs_excess){times->ranks, blocks, block_steps,
                                           PCS_NEW(double, blocks * times->ranks)};
    for (size_t t = 0; t < steps; t++)
        add_step(tables, &times->at[t * times->ranks], t, scratch);
}

/* @param units  has zeroed sums, and @p size ranks in each unit */
static void join_ranks(const struct pcs_excess *units, const struct pcs_excess *ranks, size_t size)
{
    for (size_t b = 0; b < units->blocks; b++)
        for (size_t r = 0; r < units->units * size; r++)
            units->sums_s[b * units->units + r / size] +=
                ranks->sums_s[b * ranks->units + r] / (double)size;
}

/* Join each two blocks into one. */
static void double_blocks(struct pcs_excess *table)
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

void pcs_excess_fini(struct pcs_excess (*tables)[PCS_EXCESS_KINDS])
{
    for (int kind = 0; kind < PCS_EXCESS_KINDS; kind++)
        free((*tables)[kind].sums_s);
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
 * gives a valid bound, and there is a single minimum.
 * @return a total that any of equal units exceeds with a probability of at most @p chance */
static double find_bound_s(const struct pcs_excess *table, double chance)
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

/* Set each unit's total minus the median total. */
static void find_surpluses(const struct pcs_excess *table, double *surplus_s)
{
    for (size_t u = 0; u < table->units; u++)
        surplus_s[u] = pcs_excess_total_s(table, u);
    const double usual_s = gsl_stats_select(surplus_s, 1, table->units, (table->units - 1) / 2);
    for (size_t u = 0; u < table->units; u++)
        surplus_s[u] = pcs_excess_total_s(table, u) - usual_s;
}

/* ---- the length of a block ------------------------------------------------------------------- */

struct ordinary_units {
    size_t *at, n;
    double *means_s; /* of a block's sum, for each of them */
};

static void choose_ordinary(const struct pcs_excess *table, const double *surplus_s,
                            struct ordinary_units *ordinary)
{
    const size_t units = table->units, leading = MAX(MIN(LEADING_UNITS, units / 8), 1);
    double leading_s[LEADING_UNITS];

    gsl_sort_largest(leading_s, leading, surplus_s, 1, units);
    const double limit_s = fmin(SURPLUS_PART * leading_s[0], leading_s[leading - 1]);
    for (size_t u = 0; u < units; u++)
        if (surplus_s[u] < limit_s)
            ordinary->at[ordinary->n++] = u;
}

/* @return whether a unit that is slow in one block tends to be so in the next */
static bool has_episodes(const struct pcs_excess *table, const struct ordinary_units *ordinary)
{
    const double n = (double)ordinary->n, blocks = (double)table->blocks;
    double products = 0, squares = 0, last_common_s = 0;

    for (size_t i = 0; i < ordinary->n; i++)
        ordinary->means_s[i] = pcs_excess_total_s(table, ordinary->at[i]) / blocks;
    for (size_t b = 0; b < table->blocks; b++) {
        const double *sums_s = &table->sums_s[b * table->units];
        const double *last_s = b > 0 ? sums_s - table->units : NULL;
        double common_s = 0;
        for (size_t i = 0; i < ordinary->n; i++)
            common_s += (sums_s[ordinary->at[i]] - ordinary->means_s[i]) / n;
        for (size_t i = 0; i < ordinary->n; i++) {
            const size_t u = ordinary->at[i];
            const double own_s = sums_s[u] - ordinary->means_s[i] - common_s;
            squares += own_s * own_s;
            products += last_s ? own_s * (last_s[u] - ordinary->means_s[i] - last_common_s) : 0;
        }
        last_common_s = common_s;
    }
    /* Subtracting a unit's mean lowers the correlation by 1 / blocks. */
    return ordinary->n > 1 &&
           products > squares * (fmax(CORRELATION_MAX, 2 / sqrt(n * blocks)) - 1 / blocks);
}

static void grow_blocks(struct pcs_excess *table, const double *surplus_s)
{
    [[gnu::cleanup(pcs_free)]] size_t *at = PCS_NEW(size_t, table->units);
    [[gnu::cleanup(pcs_free)]] double *means_s = PCS_NEW(double, table->units);
    struct ordinary_units ordinary = {.at = at, .means_s = means_s};

    choose_ordinary(table, surplus_s, &ordinary);
    while (table->block_steps < GROWN_BLOCK_STEPS && table->blocks / 2 >= GROWN_BLOCKS_MIN &&
           has_episodes(table, &ordinary))
        double_blocks(table);
}

/* ---- the tests ------------------------------------------------------------------------------- */

struct test {
    const struct pcs_excess *ranks;
    const double *rank_surplus_s;
    size_t size; /* of a unit */
    double chance;
};

static void accuse(const struct test *test, size_t unit, double *found_s)
{
    const double *members_s = &test->rank_surplus_s[unit * test->size];
    const double mean_s = gsl_stats_mean(members_s, 1, test->size);

    if (gsl_stats_min(members_s, 1, test->size) < MEMBER_PART * mean_s)
        return;
    for (size_t r = unit * test->size; r < (unit + 1) * test->size; r++)
        found_s[r] = fmax(found_s[r], mean_s);
}

static void run_test(const struct test *test, double *found_s)
{
    const size_t units_n = test->ranks->units / test->size;

    if (units_n < 2 || test->ranks->units % test->size != 0)
        return;
    [[gnu::cleanup(pcs_free)]] double *surplus_s = PCS_NEW(double, units_n);
    [[gnu::cleanup(pcs_free)]] double *sums_s = PCS_NEW(double, (test->ranks->blocks * units_n));
    struct pcs_excess units = {units_n, test->ranks->blocks, test->ranks->block_steps, sums_s};
    join_ranks(&units, test->ranks, test->size);
    find_surpluses(&units, surplus_s);
    grow_blocks(&units, surplus_s);
    /* Episodes that are longer than the grown blocks make the bound too low. */
    const bool has_grown = units.block_steps > test->ranks->block_steps;
    const double bound_s = find_bound_s(&units, has_grown ? CHANCE_OF_FURTHER_TESTS : test->chance);
    for (size_t u = 0; u < units_n; u++)
        if (pcs_excess_total_s(&units, u) > bound_s)
            accuse(test, u, found_s);
}

void pcs_excess_find_suspects(const struct pcs_step_times *times, size_t node_ranks,
                              double *surplus_s)
{
    const size_t sizes[] = {1, node_ranks > 0 ? node_ranks : PCS_NODE_RANKS_USUAL,
                            PCS_NODE_RANKS_SMALL};
    const size_t sizes_n = node_ranks == 0 ? 3 : MIN(node_ranks, 2);
    [[gnu::cleanup(pcs_excess_fini)]] struct pcs_excess tables[PCS_EXCESS_KINDS] = {};
    [[gnu::cleanup(pcs_free)]] double *rank_surplus_s = PCS_NEW(double, times->ranks);

    pcs_excess_init(tables, times);
    for (int kind = 0; kind < PCS_EXCESS_KINDS; kind++) {
        find_surpluses(&tables[kind], rank_surplus_s);
        for (size_t i = 0; i < sizes_n; i++) {
            const bool is_main =
                kind == PCS_EXCESS_WHOLE && i < 2 && times->steps >= SHORT_LOG_STEPS;
            const struct test test = {&tables[kind], rank_surplus_s, sizes[i],
                                      is_main ? CHANCE : CHANCE_OF_FURTHER_TESTS};
            run_test(&test, surplus_s);
        }
    }
}
