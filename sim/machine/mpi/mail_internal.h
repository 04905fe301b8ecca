/*
 * The mail of one actor, shared by mail.c and mail_wait.c.
 */
#ifndef PCS_MACHINE_MPI_MAIL_INTERNAL_H
#define PCS_MACHINE_MPI_MAIL_INTERNAL_H

#include "sim/machine/mpi/machine.h"

struct pcoll_mail {
    struct pcoll_host *host;
    bool is_helper;
    char *small; /* the wire of buffered messages */
    size_t small_capacity;
    struct pcs_end *idle;      /* ends of messages that have left, to be used again */
    struct pcs_end *unwatched; /* ends of messages that nobody waits for */
    struct pcs_end **ends;     /* that are waited for */
    MPI_Request *requests;
    int *transfers; /* which each of them belongs to */
    int waited_max;
    MPI_Request cancelled; /* of pcs_wait() */
};

/* The functions of mail.h cannot fail. */
static inline void *must_have(struct pcoll_host *host, void *memory)
{
    if (!memory)
        pcoll_host_abort(host, "out of memory");
    return memory;
}

static inline size_t content_bytes(size_t bytes)
{
    return bytes < sizeof(struct pcoll_header) ? bytes : sizeof(struct pcoll_header);
}

/** Release or recycle the end of a message that has left. */
void pcs_mail_has_left(struct pcoll_mail *mail, struct pcs_end *end);

#endif
