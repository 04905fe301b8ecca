#include "sim/run/rounds/barriers.h"

static void delay(struct pcs_call *call, double by_s)
{
    call->begin_s += by_s;
    call->first_s += by_s;
    call->gradient.last_s += by_s;
}

/* @return when a rank, which may be behind, is ready to begin the work for the next round */
static double find_begin_s(struct pcs_rounds_state *m, int rank)
{
    struct pcs_call call = m->calls[rank];
    while (call.round < m->done)
        pcs_call_pass(m, rank, &call);
    return call.begin_s;
}

/* Ranks that are behind meet the barrier in pcs_call_begin(). */
static void pass_first_barrier(struct pcs_rounds_state *m)
{
    double last_s = 0;
    for (int rank = 0; rank < m->ranks; rank++)
        last_s = pcs_later(last_s, find_begin_s(m, rank));
    m->barrier_round = m->done;
    m->barrier_s = last_s;
    for (struct pcs_call *call = m->calls; call < m->calls + m->ranks; call++)
        if (call->round == m->done)
            delay(call, last_s - call->begin_s);
}

/* A barrier between two of the several steps of a call. Such rounds leave no rank
   behind. The wait is moved to the beginning of the call, which gives the same arrival.
   @param done_s  of each rank, the work before the barrier */
static void pass_inner_barrier(struct pcs_rounds_state *m, const double *done_s)
{
    double last_s = 0;
    for (int rank = 0; rank < m->ranks; rank++)
        last_s = pcs_later(last_s, m->calls[rank].begin_s + done_s[rank]);
    for (int rank = 0; rank < m->ranks; rank++)
        delay(&m->calls[rank], last_s - m->calls[rank].begin_s - done_s[rank]);
}

void pcs_rounds_pass_barriers(struct pcs_rounds_state *m)
{
    const struct pcs_scenario *s = m->run->scenario;
    const uint32_t first = m->done * m->every;
    double *done_s = m->arrivals_s;
    if (s->barrier_steps.n == 0)
        return;
    if (pcs_step_has_barrier(s, first))
        pass_first_barrier(m);
    for (uint32_t step = first; step + 1 < first + m->every; step++) {
        for (int rank = 0; rank < m->ranks; rank++) {
            const size_t index = pcs_work_index(m, step, rank);
            done_s[rank] = (step > first ? done_s[rank] : 0) + m->work.work_s[index] +
                           pcs_rounds_work_delay_s(&m->work, index);
        }
        if (pcs_step_has_barrier(s, step + 1))
            pass_inner_barrier(m, done_s);
    }
}
