/*
 * The stages of the engine, whose accessors are in actions.c and helper.c.
 */
#include "sim/pcoll/net/engine_internal.h"

#include "sim/pcoll/net/stages.h"

enum pcoll_status pcoll_follow_call(struct pcoll_allreduce *c, bool has_gradient, bool is_blocking)
{
    struct pcoll_actor *a = &c->engine->application;
    a->runner.go_on = has_gradient ? send_signals : start_round;
    a->runner.may_drive = is_blocking;
    a->c = c;
    a->slot = PCOLL_OK;
    pcoll_hint_objects(a);
    pcoll_mail_run(a->mail, &a->runner);
    return (enum pcoll_status)a->slot;
}

/* There is nothing to do before the first event: a call that comes at the same moment is the
   application's own work. */
bool pcoll_helper_begin(struct pcoll_runner *r)
{
    pcoll_helper_watch_signals(pcoll_engine_of(r));
    PCOLL_THEN(begin_poll);
}

bool pcoll_engine_poll(struct pcoll_engine *e)
{
    constexpr double POLL_S = 1e-3;
    if (e->error || e->pause.has_left)
        return false;
    e->polls_once = true;
    e->helper.runner = (struct pcoll_runner){.go_on = poll_next, .is_helper = true};
    e->helper.limit_s = POLL_S;
    pcoll_mail_run(e->helper.mail, &e->helper.runner);
    return !e->error;
}
