/*
 * An alarm calls a function after a simulated time. It keeps one actor for all its uses, because
 * SMPI never frees the mailboxes of an actor.
 */
#ifndef PCS_MACHINE_MPI_ALARM_SMPI_H
#define PCS_MACHINE_MPI_ALARM_SMPI_H

#include <simgrid/semaphore.h>

#include "sim/machine/mpi/actors_smpi.h"
#include "sim/pcoll/net/host.h"

/** Zero-initialize it, except for is_for_helper. Its actor starts when it is first set. */
struct pcs_alarm {
    bool is_for_helper;
    bool is_pending;
    double after_s;
    void (*ring)(void *argument);
    void *argument;
    struct pcs_actor actor;
    sg_sem_t set, cancelled, idle;
};

/** @return the alarm of the calling application or helper */
struct pcs_alarm *pcs_host_alarm(struct pcoll_host *host);

/** Let the alarm's actor call @p ring after @p after_s, which must be positive. */
void pcs_alarm_set(struct pcs_alarm *alarm, double after_s, void (*ring)(void *), void *argument);

/** Ring now as the calling actor, unless the alarm has rung. It may be set again afterwards. */
void pcs_alarm_finish(struct pcs_alarm *alarm);

/** Release an alarm that is not set. */
void pcs_alarm_destroy(struct pcs_alarm *alarm);

#endif
