/*
 * Actors take turns at each simulation call, so the number of such calls decides the order of
 * simultaneous events. The yields below make it independent of whether an alarm has been used.
 */
#include "sim/machine/mpi/alarm_smpi.h"

#include "sim/machine/mpi/host_smpi.h"

static void serve(void *argument)
{
    struct pcs_alarm *alarm = argument;
    sg_actor_daemonize(sg_actor_self()); /* A program that ends after a timeout leaves it behind. */
    while (alarm->ring) {
        sg_sem_acquire_timeout(alarm->cancelled, alarm->after_s);
        if (alarm->is_pending) {
            alarm->is_pending = false;
            pcs_smpi_forget_work_of_others();
            alarm->ring(alarm->argument);
        }
        sg_sem_release(alarm->idle);
        sg_sem_acquire(alarm->set);
    }
}

static void start_actor(struct pcs_alarm *alarm)
{
    alarm->set = sg_sem_init(0);
    alarm->idle = sg_sem_init(0);
    alarm->actor = (struct pcs_actor){.body = serve, .argument = alarm};
    if (alarm->is_for_helper)
        pcs_actor_start_child(&alarm->actor, "alarm");
    else
        pcs_actor_start_grandchild(&alarm->actor, "alarm");
}

void pcs_alarm_set(struct pcs_alarm *alarm, double after_s, void (*ring)(void *), void *argument)
{
    alarm->is_pending = true;
    alarm->after_s = after_s;
    alarm->ring = ring;
    alarm->argument = argument;
    alarm->cancelled = sg_sem_init(0);
    if (alarm->actor.handle) {
        sg_actor_yield();
        sg_sem_release(alarm->set);
    } else {
        start_actor(alarm);
    }
    pcs_smpi_forget_work_of_others();
}

void pcs_alarm_finish(struct pcs_alarm *alarm)
{
    if (alarm->is_pending) {
        alarm->is_pending = false;
        sg_sem_release(alarm->cancelled);
        pcs_smpi_forget_work_of_others();
        alarm->ring(alarm->argument);
    }
    sg_sem_acquire(alarm->idle);
    sg_sem_destroy(alarm->cancelled);
    pcs_smpi_forget_work_of_others();
}

void pcs_alarm_destroy(struct pcs_alarm *alarm)
{
    if (!alarm->actor.handle) {
        sg_actor_yield();
        sg_actor_yield();
        return;
    }
    alarm->ring = NULL;
    sg_sem_release(alarm->set);
    pcs_actor_join(&alarm->actor);
    sg_sem_destroy(alarm->set);
    sg_sem_destroy(alarm->idle);
}
