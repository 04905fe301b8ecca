/*
 * What the files of this folder share. mail.c makes plain MPI calls only; what differs between
 * SMPI and other MPI libraries is behind the functions below: one file for each kind of machine.
 */
#ifndef PCS_MACHINE_MPI_MACHINE_H
#define PCS_MACHINE_MPI_MACHINE_H

#include <mpi.h>

#include "sim/pcoll/net/mail.h"

/** How a message goes to an inbox: @p rank is its receiver's, or for a receive its sender's. */
struct pcs_way {
    MPI_Comm comm;
    int rank, tag;
};

/** One end of a message: of one that is sent, or an open inbox. */
struct pcs_end {
    /* What each wait reads, together in a line of the cache: there are many ends. */
    MPI_Request request;       /* persistent */
    char *wire;                /* signal or header, then elements */
    struct pcoll_inbox *inbox; /* NULL: a message that is sent */
    struct pcs_end *other;     /* of the same inbox, for any sender's messages; or NULL */
    size_t bytes;              /* of the message under way to an inbox */
    bool is_over;              /* MPI has said so, and nobody has been told */
    bool is_asked;             /* its request is at work, or over and nobody has been told */
    bool may_hide;             /* the message may have come without showing, see wait_smpi.c */

    bool made_by_helper;          /* its request */
    bool phantom;                 /* a message that is sent has no elements */
    bool is_borrowed;             /* its wire is pcoll_message.in_place */
    size_t capacity;              /* of the wire */
    struct pcs_way way;           /* into the inbox */
    struct pcoll_message message; /* that has come */

    /* Where ranks share memory, a message's sender sees whether it has come: */
    struct pcs_end *there; /* of a message that is sent: the inbox's, if it is open */
    uint32_t number;       /* of that message among those sent there; of the next one to come */
    uint32_t promised;     /* messages sent there so far */

    struct pcs_end *next, **link; /* of the same list; what points to this one */
};

struct pcs_way pcs_way_to(const struct pcoll_host *host, const struct pcoll_address *to);
struct pcs_way pcs_way_into(const struct pcoll_host *host, const struct pcoll_inbox *inbox);

/** @return the list of the rank's open inboxes */
struct pcs_end **pcs_host_inboxes(struct pcoll_host *host);

/** @return the end of the inbox at @p to, which is another rank's; NULL if it is not open */
struct pcs_end *pcs_end_at(const struct pcoll_host *host, const struct pcoll_address *to);

/** Receive for all open inboxes as the calling actor from now on: its way into them is another. */
void pcs_mail_take_over(struct pcoll_host *host);

/** @return bytes of a message from which on it does not travel unasked, or is not buffered */
size_t pcs_unasked_below(const struct pcoll_host *host);
size_t pcs_buffered_below(const struct pcoll_host *host);

/** @return memory for a message of @p bytes that is not read or written behind its header. Behind
 *  their headers such messages may overlap. */
void *pcs_phantom_create(struct pcoll_host *host, size_t bytes);
void pcs_phantom_destroy(struct pcoll_host *host, void *memory);

/** @return how many bytes MPI writes at most where a phantom message of @p bytes comes in */
size_t pcs_phantom_written(const struct pcoll_host *host, size_t bytes, bool or_fewer);

/** Start the receive of an inbox's end. @p by_maker: by the actor that has made the request */
void pcs_start_receive(struct pcoll_host *host, struct pcs_end *end, bool by_maker);

/** Start a message to @p to. */
void pcs_start_send(struct pcoll_host *host, struct pcoll_address *to, struct pcs_end *end);

/** @return whether @p request is complete; takes no simulated time */
bool pcs_test(MPI_Request *request);

/** @return whether ends that pcs_wait() has marked as over may be delivered without calling it */
bool pcs_polls_in_batches(void);

/** Stop the receive of an inbox's end, which is at work. */
void pcs_cancel_receive(struct pcs_end *end);

/** @return whether the rank's helper has been woken: a machine may need a message for it */
bool pcs_wake(struct pcoll_host *host);

/** pcoll_mail_barrier() */
void pcs_barrier(struct pcoll_host *host);

/** Where an application has its helper wait for what the helper has asked MPI for. */
struct pcs_desk {
    MPI_Request bell;      /**< ends the helper's wait; MPI_REQUEST_NULL while there is none */
    bool is_open;          /**< the helper waits */
    struct pcs_end *guest; /**< that the application waits for */
    bool guest_is_over;
};
struct pcs_desk *pcs_host_desk(struct pcoll_host *host);

/**
 * pcoll_mail_wait() for the requests of @p ends.
 *
 * @param requests   theirs, and room for two more
 * @param cancelled  of the actor's mail, for this function alone; MPI_REQUEST_NULL at first
 */
int pcs_wait(struct pcoll_host *host, bool is_helper, struct pcs_end *const *ends,
             MPI_Request *requests, int n, double limit_s, MPI_Request *cancelled);

#endif
