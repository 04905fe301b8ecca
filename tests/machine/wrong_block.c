/*
 * A block out of order is an error of the protocol.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/net/engine.h"
#include "tests/helpers/ranks.h"

#define ROUNDS 2

struct trial {
    bool is_posted; /* The helper runs the rounds. */
    enum pcoll_status statuses[2];
    int rounds[2]; /* that each rank has completed */
};

static enum pcoll_status run_round(struct pcoll_allreduce *collective, bool is_posted)
{
    struct pcoll_outcome outcome;
    if (!is_posted)
        return pcoll_allreduce_call(collective, NULL, NULL, &outcome);
    const enum pcoll_status status = pcoll_allreduce_post(collective, NULL);
    return status == PCOLL_OK ? pcoll_allreduce_wait(collective, NULL, &outcome) : status;
}

/* Rank 0 exchanges one block in a round, and rank 1 two. So their second blocks do not match. */
static void disagree(void *argument, struct pcoll_host *host)
{
    struct trial *trial = argument;
    const int rank = pcoll_host_rank(host);
    const struct pcoll_costs ideal = {};
    const struct pcoll_spec spec = {
        .core = {.waits_for_all = true, .max_staleness = PCOLL_UNBOUNDED, .steps = ROUNDS},
        .schedule = rank == 0 ? PCOLL_RECURSIVE_DOUBLING : PCOLL_RING,
        .count = 100,
        .phantom = true,
        .posted = trial->is_posted};
    struct pcoll_engine *engine = NULL;
    struct pcoll_allreduce *collective = NULL;
    if (pcoll_engine_create(host, &ideal, &engine) != PCOLL_OK ||
        pcoll_engine_add(engine, &spec, &collective) != PCOLL_OK ||
        pcoll_engine_start(engine) != PCOLL_OK)
        pcoll_host_abort(host, "the engine cannot start");
    while (trial->rounds[rank] < ROUNDS && trial->statuses[rank] == PCOLL_OK) {
        trial->statuses[rank] = run_round(collective, trial->is_posted);
        trial->rounds[rank] += trial->statuses[rank] == PCOLL_OK;
    }
    pcoll_engine_halt(engine);
    if (pcoll_engine_finish(engine) != (trial->is_posted ? PCOLL_EPROTOCOL : PCOLL_OK))
        pcoll_host_abort(host, "the engine has forgotten its helper's error, or has invented one");
}

Test(wrong_block, fails_the_call_that_waits_for_it)
{
    for (int is_posted = 0; is_posted < 2; is_posted++) {
        struct trial trial = {.is_posted = is_posted};
        ranks_run(2, disagree, &trial);
        cr_expect(trial.statuses[0] == PCOLL_EPROTOCOL && trial.statuses[1] == PCOLL_EPROTOCOL);
        cr_expect(trial.rounds[0] == 1 && trial.rounds[1] == 0);
    }
}
