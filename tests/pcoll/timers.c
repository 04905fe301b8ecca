/*
 * The grace times of several collectives on one engine end in the order of time.
 */
#include <criterion/criterion.h>

#include "sim/pcoll/net/engine.h"
#include "tests/helpers/ranks.h"
#include "tests/helpers/role_of.h"

static struct pcoll_role draw_both(void *, uint32_t, int rank)
{
    return role_of(rank, (const int[]){0, 1}, 2);
}

/* Rank 0 starts timers of 3, 2 and 1 s in this order, and rank 1 arrives after all have ended. */
static void run(void *, struct pcoll_host *host)
{
    struct pcoll_spec spec = {.core = {.drawn_n = 2,
                                       .arrivals_n = 1,
                                       .grace = PCOLL_GRACE_FROM_FIRST,
                                       .max_staleness = PCOLL_UNBOUNDED,
                                       .steps = 1},
                              .schedule = PCOLL_RING,
                              .count = 2,
                              .phantom = true,
                              .posted = true,
                              .draw = draw_both};
    struct pcoll_engine *engine;
    struct pcoll_allreduce *collectives[3];
    struct pcoll_outcome outcome;

    cr_assert_eq(pcoll_engine_create(host, &(struct pcoll_costs){}, &engine), PCOLL_OK);
    for (int i = 0; i < 3; i++) {
        spec.grace_s = 3 - i;
        cr_assert_eq(pcoll_engine_add(engine, &spec, &collectives[i]), PCOLL_OK);
    }
    cr_assert_eq(pcoll_engine_start(engine), PCOLL_OK);
    pcoll_host_charge(host, 10 * pcoll_host_rank(host));
    for (int i = 0; i < 3; i++)
        cr_assert_eq(pcoll_allreduce_post(collectives[i], NULL), PCOLL_OK);
    for (int i = 2; i >= 0; i--) {
        cr_assert_eq(pcoll_allreduce_wait(collectives[i], NULL, &outcome), PCOLL_OK);
        cr_expect_float_eq(pcoll_host_now(host), pcoll_host_rank(host) == 0 ? 3 - i : 10, 1e-3);
    }
    cr_assert_eq(pcoll_engine_finish(engine), PCOLL_OK);
}

Test(timers, a_later_timer_can_end_first)
{
    ranks_run(2, run, NULL);
}
