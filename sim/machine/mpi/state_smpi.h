/*
 * The state of a host under SMPI, for host_smpi.c and ways_smpi.c.
 */
#ifndef PCS_MACHINE_MPI_STATE_SMPI_H
#define PCS_MACHINE_MPI_STATE_SMPI_H

#include <simgrid/barrier.h>
#include <simgrid/semaphore.h>

#include "sim/machine/mpi/alarm_smpi.h"
#include "sim/machine/mpi/machine.h"

/* The state that all ranks of a communicator share. */
struct world {
    int ranks;
    struct pcoll_host **hosts;
    int hosts_n;           /* not yet destroyed */
    sg_bar_t applications; /* where they meet */
    sg_bar_t everybody;    /* where they and their helpers meet */
    void *shared;          /* by rank 0 */
    double begin_s;        /* of the clock */
    size_t unasked_below, buffered_below;
    struct pcs_phantom_slab *slabs;
    MPI_Comm *helpers;    /* each with itself alone */
    MPI_Group members;    /* helpers, then applications */
    MPI_Comm comm, joint; /* of the applications; of the members */
};

struct pcoll_host {
    struct pcoll_host_common common; /* first */
    struct world *world;
    MPI_Comm given; /* for collective operations of MPI's, which world->comm is not made for */
    struct pcs_actor helper;
    struct pcs_alarm application_alarm, helper_alarm;
    bool helper_runs;
    bool helper_receives; /* it has replaced the requests of the open inboxes by its own */
    double busy_until_s;  /* the application, with what it has been charged for */
    double gave_way_s;    /* when the helper last let its application go first */
    void (*body)(void *);
    void *argument;
    struct pcs_end *inboxes;
    MPI_Request wake_up; /* a persistent send from the application to its helper */
    bool wake_up_is_buffered;
    struct pcs_desk desk;
    /* These exist only while they are needed, because each takes 0.7 KB. */
    sg_sem_t answered; /* the application is in pcoll_host_wait() */
    sg_sem_t next;     /* the helper waits for another body */
};

/** Create host->wake_up as the application, if the helper has an inbox for wake-ups. */
void pcs_prepare_wake_up(struct pcoll_host *host);

#endif
