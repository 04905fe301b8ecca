/*
 * How messages reach their inboxes under SMPI. The tag names the port and the sending rank.
 */
#include "sim/machine/mpi/state_smpi.h"

static struct pcs_way way(const struct pcoll_host *host, int rank, int port, int from)
{
    const struct world *world = host->world;
    const int tag = port * (world->ranks + 1) + from + 1;
    return host->helper_runs ? (struct pcs_way){world->joint, rank, tag}
                             : (struct pcs_way){world->comm, rank, tag};
}

struct pcs_way pcs_way_to(const struct pcoll_host *host, const struct pcoll_address *to)
{
    return way(host, to->rank, to->port, to->is_for_any ? PCOLL_ANY_RANK : pcoll_host_rank(host));
}

struct pcs_way pcs_way_into(const struct pcoll_host *host, const struct pcoll_inbox *inbox)
{
    struct pcs_way into = way(host, pcoll_host_rank(host), inbox->port, inbox->from);
    into.rank = MPI_ANY_SOURCE;
    return into;
}

struct pcs_end *pcs_end_at(const struct pcoll_host *host, const struct pcoll_address *to)
{
    const int tag = pcs_way_to(host, to).tag;
    struct pcs_end *end = host->world->hosts[to->rank]->inboxes;
    while (end && end->way.tag != tag)
        end = end->next;
    return end;
}

void pcs_prepare_wake_up(struct pcoll_host *host)
{
    static const struct pcoll_header zeros;
    const struct pcoll_address self = {.rank = pcoll_host_rank(host), .port = PCOLL_PORT_WAKES};
    const struct pcs_end *end = pcs_end_at(host, &self);
    if (!end)
        return;
    const struct pcs_way to = pcs_way_to(host, &self);
    host->wake_up_is_buffered = end->inbox->most < pcs_buffered_below(host);
    MPI_Send_init(&zeros, (int)end->inbox->most, MPI_BYTE, to.rank, to.tag, to.comm,
                  &host->wake_up);
}

/* The helper waits inside MPI, so it needs a message from a member of its communicator. The actor
   of finalize_smpi.c is no member, but a request keeps its creator as the sender. */
bool pcs_wake(struct pcoll_host *host)
{
    int member;
    if (host->wake_up == MPI_REQUEST_NULL)
        return false;
    MPI_Comm_rank(host->world->joint, &member);
    if (member != MPI_UNDEFINED)
        return false;
    /* An unbuffered send must not block. It has arrived by the time that another one is needed. */
    if (!host->wake_up_is_buffered)
        MPI_Waitany(1, &host->wake_up, &(int){0}, MPI_STATUS_IGNORE);
    MPI_Startall(1, &host->wake_up);
    if (host->wake_up_is_buffered)
        MPI_Waitany(1, &host->wake_up, &(int){0}, MPI_STATUS_IGNORE);
    return true;
}
