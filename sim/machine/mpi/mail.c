/*
 * Messages by plain MPI calls.
 *
 * All requests are persistent. SMPI gives messages sent by MPI_Isend other overheads than those of
 * MPI_Send and of requests made by MPI_Send_init; and whoever asks an inbox for a message need not
 * be whoever has made its receive. Calls for one request are those for several: SMPI's MPI_Send,
 * MPI_Start, MPI_Test and MPI_Wait look up the actor in MPI_COMM_WORLD for their traces, and a
 * helper is not a member of it.
 */
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "sim/machine/mpi/mail_internal.h"

static void push(struct pcs_end **list, struct pcs_end *end)
{
    end->next = *list;
    end->link = list;
    if (*list)
        (*list)->link = &end->next;
    *list = end;
}

static void take_out(struct pcs_end *end)
{
    *end->link = end->next;
    if (end->next)
        end->next->link = end->link;
}

static void destroy_end(struct pcs_end *end)
{
    if (end->request != MPI_REQUEST_NULL)
        MPI_Request_free(&end->request);
    if (!end->phantom)
        free(end->wire);
    free(end);
}

static void destroy_sent_end(struct pcoll_host *host, struct pcs_end *end)
{
    void *phantom = end->phantom ? end->wire : NULL;
    destroy_end(end);
    if (phantom)
        pcs_phantom_destroy(host, phantom);
}

/* ---- life -------------------------------------------------------------------------------------
 */

struct pcoll_mail *pcoll_mail_create(struct pcoll_host *host, bool is_helper)
{
    struct pcoll_mail *mail = calloc(1, sizeof *mail);
    if (mail) {
        mail->host = host;
        mail->is_helper = is_helper;
        mail->cancelled = MPI_REQUEST_NULL;
    }
    return mail;
}

void pcoll_mail_destroy(struct pcoll_mail *mail)
{
    if (!mail)
        return;
    struct pcs_end **lists[] = {&mail->idle, &mail->unwatched};
    for (int i = 0; i < 2; i++)
        while (*lists[i]) {
            struct pcs_end *end = *lists[i];
            *lists[i] = end->next;
            destroy_sent_end(mail->host, end);
        }
    if (mail->cancelled != MPI_REQUEST_NULL)
        MPI_Request_free(&mail->cancelled);
    free(mail->small);
    free(mail->ends);
    free(mail->requests);
    free(mail->transfers);
    free(mail);
}

/* ---- inboxes ----------------------------------------------------------------------------------
 */

static void create_receive(struct pcoll_host *host, struct pcs_end *end)
{
    end->way = pcs_way_into(host, end->inbox);
    MPI_Recv_init(end->wire, (int)end->capacity, MPI_BYTE, end->way.rank, end->way.tag,
                  end->way.comm, &end->request);
}

static void drop_receive(struct pcs_end *end)
{
    if (end->is_asked && !end->is_over)
        pcs_cancel_receive(end);
    MPI_Request_free(&end->request);
}

/* MPI gives the message that was sent first to the receive that was started first. Where several
   senders' are under way each needs a receive of its own, to be over when it arrives. These are as
   many as a rank gets signals of a round: one from each distance, or from each child in a binomial
   tree. */
static int receives_n(const struct pcoll_host *host, const struct pcoll_inbox *inbox)
{
    int n = 1;
    while (inbox->from == PCOLL_ANY_RANK && 1 << n < pcoll_host_ranks(host))
        n++;
    return n;
}

/* @return false if there is no memory */
static bool add_end(struct pcoll_host *host, struct pcoll_inbox *inbox)
{
    const size_t capacity =
        inbox->most > sizeof(struct pcoll_header) ? inbox->most : sizeof(struct pcoll_header);
    if (capacity > INT_MAX)
        pcoll_host_abort(host, "a message has more bytes than MPI can count");
    struct pcs_end *end = calloc(1, sizeof *end);
    if (!end)
        return false;
    end->capacity = capacity;
    end->wire =
        malloc(inbox->phantom ? pcs_phantom_written(host, capacity, inbox->has_shorter) : capacity);
    if (!end->wire) {
        free(end);
        return false;
    }
    end->inbox = inbox;
    end->other = inbox->machine[0];
    inbox->machine[0] = end;
    push(pcs_host_inboxes(host), end);
    create_receive(host, end);
    return true;
}

void pcoll_mail_open(struct pcoll_mail *mail, struct pcoll_inbox *inbox)
{
    for (int i = receives_n(mail->host, inbox); i > 0; i--) {
        if (add_end(mail->host, inbox))
            continue;
        if (!inbox->failure)
            pcoll_host_abort(mail->host, "out of memory");
        *inbox->failure = PCOLL_EMEMORY;
    }
}

void pcoll_mail_close(struct pcoll_inbox *inbox)
{
    struct pcs_end *end = inbox->machine[0];
    if (!end)
        return;
    while (end) {
        struct pcs_end *other = end->other;
        drop_receive(end);
        take_out(end);
        destroy_end(end);
        end = other;
    }
    *inbox = (struct pcoll_inbox){0};
}

/* What has not been asked for is MPI's. */
void pcoll_mail_leave(struct pcoll_inbox *inbox)
{
    pcoll_mail_close(inbox);
}

void pcs_mail_take_over(struct pcoll_host *host)
{
    for (struct pcs_end *end = *pcs_host_inboxes(host); end; end = end->next) {
        drop_receive(end);
        create_receive(host, end);
        end->made_by_helper = true;
        if (end->is_asked)
            pcs_start_receive(host, end, true);
    }
}

void pcoll_mail_ask(struct pcoll_mail *mail, struct pcoll_inbox *inbox, size_t bytes)
{
    struct pcs_end *end = inbox->machine[0];
    if (inbox->arrival.activity || inbox->arrival.message)
        return;
    inbox->arrival = (struct pcoll_transfer){.activity = end, .mail = mail};
    for (; end; end = end->other) {
        if (end->is_asked)
            continue;
        end->bytes = bytes;
        end->is_asked = true;
        pcs_start_receive(mail->host, end, mail->is_helper == end->made_by_helper);
    }
}

void pcoll_mail_release(struct pcoll_inbox *inbox)
{
    inbox->arrival.message = NULL;
}

/* ---- sending ----------------------------------------------------------------------------------
 */

static void write_wire(char *wire, const struct pcoll_message *message)
{
    memcpy(wire, &message->content, content_bytes(message->bytes));
    if (message->elements && wire != message->in_place)
        memcpy(wire + sizeof(struct pcoll_header), message->elements, message->elements_bytes);
}

static void send_buffered(struct pcoll_mail *mail, const struct pcs_way *way,
                          const struct pcoll_message *message)
{
    if (!mail->small || message->bytes > mail->small_capacity) {
        free(mail->small);
        mail->small_capacity = message->bytes;
        mail->small = must_have(mail->host, calloc(1, message->bytes + 1));
    }
    write_wire(mail->small, message);
    MPI_Request request;
    MPI_Send_init(mail->small, (int)message->bytes, MPI_BYTE, way->rank, way->tag, way->comm,
                  &request);
    MPI_Startall(1, &request);
    MPI_Waitany(1, &request, &(int){0}, MPI_STATUS_IGNORE);
    MPI_Request_free(&request);
}

/* An end with room for @p message. */
static struct pcs_end *find_end(struct pcoll_mail *mail, const struct pcoll_message *message)
{
    const bool phantom = !message->elements;
    struct pcs_end *end = mail->idle;
    while (end && (end->phantom != phantom || end->capacity < message->bytes))
        end = end->next;
    if (end) {
        take_out(end);
        return end;
    }
    end = must_have(mail->host, calloc(1, sizeof *end));
    end->request = MPI_REQUEST_NULL;
    end->phantom = phantom;
    end->capacity = message->bytes;
    end->wire = must_have(mail->host, phantom ? pcs_phantom_create(mail->host, message->bytes)
                                              : malloc(message->bytes));
    return end;
}

/* An end whose wire is the sender's own memory. */
static struct pcs_end *borrow_end(struct pcoll_mail *mail, const struct pcoll_message *message)
{
    struct pcs_end *end = must_have(mail->host, calloc(1, sizeof *end));
    end->is_borrowed = true;
    end->capacity = message->bytes;
    end->wire = message->in_place;
    return end;
}

void pcs_mail_has_left(struct pcoll_mail *mail, struct pcs_end *end)
{
    MPI_Request_free(&end->request);
    if (end->is_borrowed)
        free(end);
    else
        push(&mail->idle, end);
}

static void tidy(struct pcoll_mail *mail)
{
    for (struct pcs_end *end = mail->unwatched, *next; end; end = next) {
        next = end->next;
        if (pcs_test(&end->request)) {
            take_out(end);
            pcs_mail_has_left(mail, end);
        }
    }
}

void pcoll_mail_send(struct pcoll_mail *mail, struct pcoll_address *to,
                     const struct pcoll_message *message, struct pcoll_transfer *departure)
{
    if (departure)
        *departure = (struct pcoll_transfer){0};
    if (to->port == PCOLL_PORT_WAKES && pcs_wake(mail->host))
        return;
    const struct pcs_way way = pcs_way_to(mail->host, to);
    if (message->bytes < pcs_buffered_below(mail->host)) {
        send_buffered(mail, &way, message);
        return;
    }
    tidy(mail);
    struct pcs_end *end = message->in_place ? borrow_end(mail, message) : find_end(mail, message);
    write_wire(end->wire, message);
    MPI_Send_init(end->wire, (int)message->bytes, MPI_BYTE, way.rank, way.tag, way.comm,
                  &end->request);
    pcs_start_send(mail->host, to, end);
    if (departure)
        *departure = (struct pcoll_transfer){.activity = end, .mail = mail};
    else
        push(&mail->unwatched, end);
}
