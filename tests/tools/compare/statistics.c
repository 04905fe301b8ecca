/*
 * Whole comparisons of random logs, without a command line: how often the interval holds the truth,
 * and that the form of a log does not matter. Seeds are fixed; PCS_COMPARE_LOGS sets the count.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_randist.h>

#include "sim/tools/compare/comparison.h"

#define RANKS 16
#define STEPS 200
#define TRUTH_STEPS 64000

enum job { LOGNORMAL, PRODUCTION, PAUSES, EPISODES, JOBS };

static int count_logs(void)
{
    const char *text = getenv("PCS_COMPARE_LOGS");

    return text ? (int)strtol(text, NULL, 10) : 100;
}

static struct pcs_import_result read_production(void)
{
    char path[] = PCS_SOURCE_DIR "/workloads/data/stragglers/replicas.csv";
    struct pcs_import_result result;
    struct pcs_error error;

    cr_assert(zero(
        int, pcs_import(&(struct pcs_import_options){}, 1, (char *[]){path}, &result, &error)));
    return result;
}

static struct pcs_delay_table *draw_log(enum job job, uint32_t steps, int seed,
                                        const struct pcs_delay_table *production)
{
    struct pcs_delay_table *log = pcs_delay_table_create_trace(RANKS, steps);
    gsl_rng *rng = pcs_stream_create((uint64_t)seed, PCS_PURPOSE_COMPUTE, job);
    bool is_slow = false;

    for (size_t i = 0; i < (size_t)RANKS * steps; i++) {
        double time = gsl_ran_lognormal(rng, 0, job == LOGNORMAL ? 0.15 : 0.03);
        is_slow = gsl_ran_bernoulli(rng, is_slow && job == EPISODES ? 0.9 : 0.01);
        if (job == PRODUCTION)
            time = production->values[gsl_rng_uniform_int(rng, (size_t)production->ranks *
                                                                   production->steps)];
        else if (job != LOGNORMAL && is_slow)
            time += job == PAUSES ? 1 : 0.5;
        log->values[i] = time;
    }
    gsl_rng_free(rng);
    return log;
}

struct gains {
    struct pcs_estimate rows[PCS_ANSWER_RULES_MAX];
    int n;
    bool has_repair;
    struct pcs_estimate repair; /* the row that only a job with slow ranks has */
};

/* Releases the log. The gradient is small, so that the unit of the times does not matter. */
static struct gains compare(struct pcs_delay_table *log, struct pcs_compare_request request)
{
    const struct pcs_import_result measured = {.table = log};
    struct pcs_comparison c;
    struct pcs_error error;
    struct gains gains = {};

    request.measured = &measured;
    request.name = "log";
    request.gradient = "1MB";
    cr_assert(eq(int, pcs_compare_init(&c, &request, NULL, &error), PCS_OK), "%s", error.text);
    cr_assert(eq(int, pcs_compare_run(&c, &error), PCS_OK), "%s", error.text);
    for (int i = 0; i < c.answer.rules_n; i++) {
        const struct pcs_answer_rule *row = &c.answer.rules[i];
        if (row->role == PCS_ROLE_EVENED) {
            gains.has_repair = true;
            gains.repair = row->more_samples;
        } else {
            gains.rows[gains.n++] = row->more_samples;
        }
    }
    pcs_compare_fini(&c);
    pcs_delay_table_destroy(log);
    return gains;
}

static bool holds(struct pcs_estimate interval, double value)
{
    return interval.low <= value && value <= interval.high;
}

Test(interval, holds_the_truth_in_nine_of_ten_logs)
{
    const struct pcs_compare_request half = {.rules = "quorum 50%"},
                                     once = {.rules = half.rules, .seeds = 1};
    struct pcs_import_result production = read_production();
    const int logs = count_logs();

    for (enum job job = 0; job < JOBS; job++) {
        const double truth =
            compare(draw_log(job, TRUTH_STEPS, 0, production.table), once).rows[1].mean;
        double width = 0, squares = 0;
        int held = 0;
        for (int seed = 1; seed <= logs; seed++) {
            const struct pcs_estimate gain =
                compare(draw_log(job, STEPS, seed, production.table), half).rows[1];
            held += holds(gain, truth);
            /* NOLINTBEGIN(clang-analyzer-optin.taint.TaintedDiv): the loop ensures logs >= 1. */
            width += (gain.high - gain.low) / logs;
            squares += pow(gain.mean - truth, 2) / logs;
            /* NOLINTEND(clang-analyzer-optin.taint.TaintedDiv) */
        }
        cr_log_info("job %d: %d of %d, %.1f errors wide", job, held, logs, width / sqrt(squares));
        cr_expect(ge(int, 10 * held, 9 * logs), "job %d", job);
        cr_expect(lt(dbl, width, 8 * sqrt(squares)), "job %d: twice as wide as needed", job);
    }
    pcs_import_result_fini(&production);
}

enum change { RENUMBER, ROTATE, RESCALE, CHANGES };

static struct pcs_delay_table *change_log(struct pcs_delay_table *log, enum change change, int seed)
{
    struct pcs_delay_table *changed = pcs_delay_table_create_trace(RANKS, log->steps);

    for (int r = 0; r < RANKS; r++) {
        for (uint32_t t = 0; t < log->steps; t++) {
            const int rank = change == RENUMBER ? (5 * r + seed) % RANKS : r;
            const uint32_t step = change == ROTATE ? (t + 37 * (uint32_t)seed) % log->steps : t;
            changed->values[(size_t)r * log->steps + t] =
                pcs_trace_at(log, rank, step) * (change == RESCALE ? 60 : 1);
        }
    }
    pcs_delay_table_destroy(log);
    return changed;
}

Test(gains, do_not_depend_on_numbering_start_or_unit)
{
    struct pcs_import_result production = read_production();

    for (int seed = 1; seed <= count_logs() / 8; seed++) {
        const enum job job = (enum job)(seed % JOBS);
        const uint32_t steps = 64 + (uint32_t)seed * 56 % 300;
        struct pcs_compare_request request = {.ranks = RANKS * (1 + seed % 3)};
        const struct gains gains = compare(draw_log(job, steps, seed, production.table), request);
        request.seeds = 1;
        for (enum change change = 0; change < CHANGES; change++) {
            const struct gains other = compare(
                change_log(draw_log(job, steps, seed, production.table), change, seed), request);
            cr_assert(eq(int, other.n, gains.n));
            for (int i = 0; i < gains.n; i++)
                cr_expect(holds(gains.rows[i], other.rows[i].mean), "seed %d, change %d, row %d",
                          seed, change, i);
            /* A false alarm depends on which ranks form a node and which steps form a block. */
            if (change == RESCALE)
                cr_expect(eq(int, other.has_repair, gains.has_repair), "seed %d", seed);
            if (gains.has_repair && other.has_repair)
                cr_expect(holds(gains.repair, other.repair.mean), "seed %d", seed);
        }
    }
    pcs_import_result_fini(&production);
}

/* No rank of these logs is slow for good. The manual admits false alarms in 2 to 3 % of the jobs
   with slow episodes. At 3 %, a count exceeds its mean by three standard deviations in under 1 % of
   all sets of seeds. */
Test(healthy_jobs, rarely_get_a_repair)
{
    const struct pcs_compare_request request = {.rules = "quorum 50%", .seeds = 1};
    struct pcs_import_result production = read_production();
    const int logs = count_logs();

    for (enum job job = 0; job < JOBS; job++) {
        const double expected = (job == EPISODES ? 0.03 : 0.002) * logs;
        for (enum change change = 0; change < CHANGES; change++) {
            int alarms = 0;
            for (int seed = 1; seed <= logs; seed++) {
                const uint32_t steps = 64 + (uint32_t)seed * 56 % 300;
                struct pcs_delay_table *log = draw_log(job, steps, seed, production.table);
                alarms += compare(change_log(log, change, seed), request).has_repair;
            }
            cr_log_info("job %d, change %d: %d of %d", job, change, alarms, logs);
            cr_expect(le(dbl, alarms, expected + 3 * sqrt(expected)), "job %d, change %d", job,
                      change);
        }
    }
    pcs_import_result_fini(&production);
}

Test(sharded_job, gets_its_slow_rank_and_the_bound_but_no_rule)
{
    const struct pcs_import_result measured = {.table = draw_log(LOGNORMAL, STEPS, 1, NULL),
                                               .sharding = PCS_SHARDING_FULL};
    const struct pcs_compare_request request = {.measured = &measured, .name = "profiles"};
    struct pcs_comparison c;
    struct pcs_error error;

    for (int t = 0; t < STEPS; t++)
        measured.table->values[t] *= 2;
    cr_assert(eq(int, pcs_compare_init(&c, &request, NULL, &error), PCS_OK), "%s", error.text);
    cr_assert(eq(int, pcs_compare_run(&c, &error), PCS_OK), "%s", error.text);
    cr_expect(eq(int, c.answer.rules_n, 3));
    cr_expect(eq(int, c.answer.rules[2].role, PCS_ROLE_BALANCED));
    cr_expect(strstr(pcs_string_text(&c.answer.headline), "Fix rank 0") &&
              strstr(c.answer.turns, "FSDP"));
    pcs_compare_fini(&c);
    pcs_delay_table_destroy(measured.table);
}
