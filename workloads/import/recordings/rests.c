/*
 * The rests of an MPI program as collectives of its loop. A rest waits for all ranks, and ends with
 * a round of its own. Ranks that skip steps reach a rest after different numbers of calls, so a
 * rest is placed by the program's step number, on which they agree.
 */
#include <math.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/internal.h"

struct step {
    double least_wait_s; /* of its ranks, apart from other collectives; NAN if it is unknown */
    bool follows_rest;
};

static size_t cell_of(const struct pcs_import *import, int rank, size_t column)
{
    return (size_t)rank * (size_t)import->steps.n + column;
}

/* @return the number of steps that follow a rest */
static uint32_t describe_steps(const struct pcs_import *import, size_t first, size_t end,
                               struct step *steps)
{
    const struct pcs_import_result *result = import->result;
    uint32_t rests = 0;

    for (size_t t = 0; t < end; t++)
        steps[t].least_wait_s = NAN;
    for (size_t i = 0; i < result->calls_n; i++) {
        const struct pcs_recorded_call *call = &result->calls[i];
        if (call->row == 0 || (size_t)call->program_step >= end)
            continue;
        struct step *step = &steps[call->program_step];
        rests += call->follows_rest && !step->follows_rest;
        step->follows_rest |= call->follows_rest;
        const double other_s =
            import->collective_s
                ? import->collective_s[cell_of(import, call->rank, call->row - first)]
                : 0;
        if (!call->begins_turn)
            step->least_wait_s = fmin(step->least_wait_s, call->wait_s - other_s);
    }
    return rests;
}

/* A rest is recorded as a part of the next call's waiting. The rank that waits least waits only for
 * the network, so its excess over the other steps is the time of the rest's round. */
static double estimate_round_s(const struct step *steps, size_t end)
{
    double sums_s[2] = {}, counts[2] = {};

    for (size_t t = 0; t < end; t++) {
        if (!isnan(steps[t].least_wait_s)) {
            sums_s[steps[t].follows_rest] += steps[t].least_wait_s;
            counts[steps[t].follows_rest]++;
        }
    }
    const double with_rest_s = sums_s[true] / fmax(counts[true], 1);
    return counts[false] > 0 ? fmax(with_rest_s - sums_s[false] / counts[false], 0)
                             : with_rest_s / 2;
}

static int provide_grid(struct pcs_import *import, double **grid)
{
    if (*grid)
        return 0;
    *grid = pcs_import_create_grid(import, import->result->calls_n);
    if (!*grid)
        return -1;
    memset(*grid, 0, cell_of(import, import->result->job_ranks, 0) * sizeof **grid);
    return 0;
}

static int mark_steps(struct pcs_import *import, size_t first, size_t end, const struct step *steps)
{
    const double round_s = estimate_round_s(steps, end);

    if (provide_grid(import, &import->synchronized) < 0 ||
        provide_grid(import, &import->collective_s) < 0)
        return -1;
    for (size_t t = first; t < end; t++) {
        for (int rank = 0; steps[t].follows_rest && rank < import->result->job_ranks; rank++) {
            import->synchronized[cell_of(import, rank, t - first)] = 1;
            import->collective_s[cell_of(import, rank, t - first)] += round_s;
        }
    }
    return 0;
}

int pcs_rests_add(struct pcs_import *import, size_t first, size_t end)
{
    [[gnu::cleanup(pcs_free)]] struct step *steps = PCS_TRY_NEW(struct step, end);

    if (!steps)
        return pcs_import_refuse_memory(import);
    const uint32_t rests = describe_steps(import, first, end, steps);
    if (rests == 0)
        return 0;
    pcs_loop_add_site(&import->result->loop, "pcoll_rest()", rests);
    return mark_steps(import, first, end, steps);
}
