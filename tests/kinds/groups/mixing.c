/*
 * Exact mixing on the engine: rank i starts with the weight i, and nobody is late. After
 * ceil(log_S P) rounds in rotating groups of S, and no earlier, every rank has (P - 1) / 2.
 */
#include <criterion/criterion.h>

#include "sim/pcoll/net/engine.h"
#include "tests/helpers/ranks.h"

enum { WEIGHTS = 67 };

static void mix(void *argument, struct pcoll_host *host)
{
    struct pcoll_spec spec = *(const struct pcoll_spec *)argument;
    const double mean = (pcoll_host_ranks(host) - 1) / 2.0;
    struct pcoll_engine *engine;
    struct pcoll_allreduce *collective;
    double weights[WEIGHTS], sum[WEIGHTS];
    for (int i = 0; i < WEIGHTS; i++)
        weights[i] = pcoll_host_rank(host) + i;
    spec.first_weights = weights;
    cr_assert_eq(pcoll_engine_create(host, &(struct pcoll_costs){}, &engine), PCOLL_OK);
    cr_assert_eq(pcoll_engine_add(engine, &spec, &collective), PCOLL_OK);
    cr_assert_eq(pcoll_engine_start(engine), PCOLL_OK);
    for (uint32_t round = 0; round < spec.core.steps; round++) {
        struct pcoll_outcome outcome;
        int mixed_n = 0;
        pcoll_host_meet(host);
        cr_assert_eq(pcoll_allreduce_call(collective, weights, sum, &outcome), PCOLL_OK);
        cr_assert_eq((int)outcome.fresh, spec.grouping->size);
        for (int i = 0; i < WEIGHTS; i++) {
            weights[i] = sum[i] / spec.grouping->size;
            mixed_n += weights[i] == mean + i;
        }
        cr_assert_eq(mixed_n, round + 1 == spec.core.steps ? WEIGHTS : 0);
    }
    cr_assert_eq(pcoll_engine_finish(engine), PCOLL_OK);
}

Test(group_mixing, every_schedule_and_group_size)
{
    for (int bits = 1; bits <= 6; bits++) {
        for (int size_bits = 1; size_bits <= bits; size_bits++) {
            const struct pcoll_grouping wagma = {.kind = PCOLL_GROUPING_ROTATING,
                                                 .size = 1 << size_bits};
            struct pcoll_spec spec = {.core = {.drawn_n = 1 << bits,
                                               .arrivals_n = 1,
                                               .max_staleness = PCOLL_UNBOUNDED,
                                               .steps = (bits + size_bits - 1) / size_bits},
                                      .node_ranks = 4,
                                      .count = WEIGHTS,
                                      .type = PCOLL_FLOAT64,
                                      .grouping = &wagma};
            for (spec.schedule = 0; spec.schedule < PCOLL_SCHEDULE_LAST; spec.schedule++)
                ranks_run(1 << bits, mix, &spec);
        }
    }
}
