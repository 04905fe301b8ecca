/*
 * Waiting for transfers: each has one or more ends, for whose requests the machine waits.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/machine/mpi/mail_internal.h"
#include "sim/pcoll/net/wait_set.h"

static void make_room(struct pcoll_mail *mail, int n)
{
    if (n <= mail->waited_max)
        return;
    const size_t room = 2 * (size_t)n;
    mail->ends = must_have(mail->host, realloc(mail->ends, room * sizeof *mail->ends));
    mail->requests =
        must_have(mail->host, realloc(mail->requests, (room + 2) * sizeof *mail->requests));
    mail->transfers =
        must_have(mail->host, realloc(mail->transfers, room * sizeof *mail->transfers));
    mail->waited_max = (int)room;
}

/* Append the ends of transfer number @p i to the @p ends_n that are waited for.
   @return their new number */
static int lay_out(struct pcoll_mail *mail, struct pcoll_transfer *const *transfers, int i,
                   int ends_n)
{
    for (struct pcs_end *end = transfers[i]->activity; end; end = end->other) {
        make_room(mail, ends_n + 1);
        mail->ends[ends_n] = end;
        mail->requests[ends_n] = end->request;
        mail->transfers[ends_n] = i;
        ends_n++;
    }
    return ends_n;
}

static void has_come(struct pcoll_transfer *arrival, struct pcs_end *end)
{
    const size_t content = content_bytes(end->bytes);
    end->message = (struct pcoll_message){.bytes = end->bytes};
    memcpy(&end->message.content, end->wire, content);
    if (end->bytes > content) {
        end->message.elements = end->wire + content;
        end->message.elements_bytes = end->bytes - content;
    }
    arrival->message = &end->message;
}

static void complete(struct pcoll_transfer *transfer, struct pcs_end *end)
{
    transfer->activity = NULL;
    end->is_over = end->is_asked = false;
    if (end->inbox)
        has_come(transfer, end);
    else
        pcs_mail_has_left(transfer->mail, end);
}

static int wait_for_ends(struct pcoll_mail *mail, struct pcoll_transfer *const *transfers,
                         int ends_n, double limit_s)
{
    const int which = pcs_wait(mail->host, mail->is_helper, mail->ends, mail->requests, ends_n,
                               limit_s, &mail->cancelled);
    if (which < 0)
        return -1;
    for (int i = 0; i < ends_n; i++)
        if (mail->ends[i]->is_over)
            pcoll_transfer_changed(transfers[mail->transfers[i]]);
    complete(transfers[mail->transfers[which]], mail->ends[which]);
    return mail->transfers[which];
}

/* @return the slot of a transfer that an earlier poll found to be over, or -1 */
static int complete_polled(struct pcoll_wait_set *set)
{
    int slot = 0;
    while ((slot = pcoll_index_set_next(&set->changed, slot)) >= 0) {
        for (struct pcs_end *end = set->slots[slot]->activity; end; end = end->other) {
            if (end->is_over) {
                complete(set->slots[slot], end);
                return slot;
            }
        }
        pcoll_index_set_remove(&set->changed, slot);
    }
    return -1;
}

int pcoll_mail_wait(struct pcoll_mail *mail, struct pcoll_transfer *const *transfers, int n,
                    double limit_s)
{
    int ends_n = 0;
    for (int i = 0; i < n; i++)
        ends_n = lay_out(mail, transfers, i, ends_n);
    return wait_for_ends(mail, transfers, ends_n, limit_s);
}

int pcoll_mail_wait_set(struct pcoll_mail *mail, struct pcoll_wait_set *set, double limit_s)
{
    if (pcs_polls_in_batches()) {
        const int slot = complete_polled(set);
        if (slot >= 0)
            return slot;
    }
    int ends_n = 0;
    for (int slot = 0; (slot = pcoll_index_set_next(&set->filled, slot)) >= 0; slot++)
        ends_n = lay_out(mail, set->slots, slot, ends_n);
    return wait_for_ends(mail, set->slots, ends_n, limit_s);
}

void pcoll_mail_barrier(struct pcoll_mail *mail)
{
    pcs_barrier(mail->host);
}
