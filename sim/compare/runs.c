#include <stdlib.h>

#include "sim/cli/batch.h"
#include "sim/cli/command.h"
#include "sim/compare/comparison.h"
#include "workloads/distribution.h"
#include "workloads/stream.h"

/* The measured ranks go through their steps from a random one on, as copies of them do in any run:
 * with another seed, another part of a long log is simulated. @return the times, to free() */
static double *shift(const struct pcs_delay_table *measured, uint64_t seed)
{
    const size_t steps = measured->steps, n = (size_t)measured->ranks * steps;
    gsl_rng *rng = pcs_stream_create(seed, PCS_PURPOSE_TRACE_COPIES, 0);
    double *times = rng ? malloc(n * sizeof *times) : NULL;
    const size_t start = rng ? gsl_rng_uniform_int(rng, steps) : 0;

    for (size_t i = 0; times && i < n; i++)
        times[i] = measured->values[i / steps * steps + (i + start) % steps];
    gsl_rng_free(rng);
    return times;
}

/* The first seed of all rules comes first. */
static void simulate(void *context, size_t i, const atomic_bool *stop)
{
    const struct pcs_comparison *c = context;
    const size_t rule = i % (size_t)c->rules_n, seed = i / (size_t)c->rules_n;
    const size_t place = rule * (size_t)c->seeds + seed;
    struct pcs_scenario scenario = c->rules[rule].scenario; /* shares what it points to */
    const uint32_t every = pcs_round_steps(&scenario.collective);
    struct pcs_delay_table table = {.values = NULL};

    scenario.seed += seed;
    const uint32_t steps =
        c->steps + (scenario.compute_limit_s == PCS_LIMIT_AUTO ? PCS_LIMIT_WARMUP : 0);
    scenario.steps = (steps + every - 1) / every * every;
    if (c->measured.table) {
        table = *c->measured.table;
        table.values = shift(&table, scenario.seed);
        scenario.compute = (struct pcs_delay_spec){.distribution = &pcs_trace, .table = &table};
    }
    if (table.values || !c->measured.table)
        pcs_compare_measure(&scenario, stop, &c->samples[place], &c->runs[place]);
    else
        pcs_error_set(&c->runs[place].error, "out of memory");
    free(table.values);
}

int pcs_compare_simulate(struct pcs_comparison *c)
{
    const size_t n = (size_t)c->rules_n * (size_t)c->seeds;
    const struct pcs_batch batch = {.n = n, .what = "runs", .work = simulate, .context = c};

    c->samples = calloc(n, sizeof *c->samples);
    c->runs = calloc(n, sizeof *c->runs);
    if (!c->samples || !c->runs) {
        fprintf(stderr, "pcollsim compare: out of memory\n");
        return PCS_EXIT_FAILED;
    }
    const int signal = pcs_batch_run(&batch);
    if (signal) {
        fprintf(stderr, "pcollsim compare: interrupted; no result\n");
        return 128 + signal;
    }
    for (size_t i = 0; i < n; i++) {
        if (*c->runs[i].error.text) {
            fprintf(stderr, "pcollsim compare: %s: %s\n", c->rules[i / (size_t)c->seeds].name,
                    c->runs[i].error.text);
            return PCS_EXIT_FAILED;
        }
    }
    return PCS_EXIT_GOOD;
}

void pcs_compare_forget(struct pcs_comparison *c)
{
    for (int i = 0; c->runs && i < c->rules_n * c->seeds; i++) {
        free(c->runs[i].steps);
        free(c->runs[i].times);
        free(c->runs[i].counted);
    }
    free(c->runs);
    free(c->samples);
    c->runs = NULL;
    c->samples = NULL;
}
