/*
 * Ranks whose applications pause, or have done. Each tells rank 0, whose helper counts them and
 * tells all ranks twice: when the first pauses, and when all do. That is 3 P messages a pause.
 */
#include "sim/pcoll/net/engine_internal.h"

/* What a signal says besides its round, the next one of the rank that pauses or of all. */
enum pause_value { PAUSE, PAUSE_FOR_GOOD, SOME_PAUSE, ALL_PAUSE, ALL_FOR_GOOD };

static void tell(struct pcoll_mail *mail, int rank, uint32_t round, enum pause_value value)
{
    const struct pcoll_address to = {
        .rank = rank, .port = PCOLL_PORT_PAUSES, .is_for_any = rank == 0};
    pcoll_send_signal(mail, to, (struct pcoll_signal){round, (uint32_t)value});
}

static void take_in_news(struct pcoll_engine *e, uint32_t round, enum pause_value value)
{
    struct pcoll_core *core = e->collectives[0]->core;
    pcoll_host_lock(e->host);
    if (value == SOME_PAUSE) {
        pcoll_core_some_pause(core);
    } else {
        e->is_done = value == ALL_FOR_GOOD;
        pcoll_core_all_pause(core, round);
    }
    pcoll_mark_active(e->collectives[0]);
    pcoll_host_unlock(e->host);
}

static void tell_all(struct pcoll_engine *e, uint32_t round, enum pause_value value)
{
    for (int rank = 1; rank < e->ranks; rank++)
        tell(e->helper_mail, rank, round, value);
    take_in_news(e, round, value);
}

/* By rank 0. */
static void count(struct pcoll_engine *e, uint32_t round, enum pause_value value)
{
    struct pcoll_pause *p = &e->pause;
    p->ranks_n++;
    p->done_n += value == PAUSE_FOR_GOOD;
    if (round > p->round)
        p->round = round;
    if (p->ranks_n == 1)
        tell_all(e, round, SOME_PAUSE);
    if (p->ranks_n == e->ranks) {
        const struct pcoll_pause all = *p;
        *p = (struct pcoll_pause){0};
        tell_all(e, all.round, all.done_n == e->ranks ? ALL_FOR_GOOD : ALL_PAUSE);
    }
}

void pcoll_take_in_pause(struct pcoll_engine *e, const struct pcoll_signal *signal)
{
    const enum pause_value value = (enum pause_value)signal->value;
    if (value == PAUSE || value == PAUSE_FOR_GOOD)
        count(e, signal->round, value);
    else
        take_in_news(e, signal->round, value);
}

/* With the lock held. */
static bool any_pauses(const struct pcoll_engine *e)
{
    bool any = false;
    for (int i = 0; i < e->collectives_n; i++)
        any = any || e->collectives[i]->core->is_paused;
    return any;
}

static enum pcoll_status pause(struct pcoll_engine *e, enum pause_value value)
{
    pcoll_host_lock(e->host);
    for (int i = 0; i < e->collectives_n; i++) {
        pcoll_core_pause(e->collectives[i]->core);
        pcoll_mark_active(e->collectives[i]);
    }
    const uint32_t next = e->collectives[0]->core->calls;
    pcoll_host_unlock(e->host);
    pcoll_helper_wake(e); /* a round that has waited for this rank may go on */
    tell(e->mail, 0, next, value);
    pcoll_begin_wait(e);
    pcoll_host_lock(e->host);
    while (!e->error && any_pauses(e))
        pcoll_host_wait(e->host);
    for (int i = 0; i < e->collectives_n; i++)
        e->collectives[i]->next_step = e->collectives[i]->core->calls;
    pcoll_end_wait(e);
    const enum pcoll_status status = e->error;
    pcoll_host_unlock(e->host);
    return status;
}

enum pcoll_status pcoll_engine_pause(struct pcoll_engine *e)
{
    return pause(e, PAUSE);
}

/* The others may pause and go on. */
enum pcoll_status pcoll_engine_end(struct pcoll_engine *e)
{
    enum pcoll_status status = PCOLL_OK;
    while (!e->is_done && status == PCOLL_OK)
        status = pause(e, PAUSE_FOR_GOOD);
    for (int i = 0; i < e->collectives_n && status == PCOLL_OK; i++)
        status = pcoll_allreduce_stop(e->collectives[i]);
    return status;
}
