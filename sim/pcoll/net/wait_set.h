/*
 * Transfers that one actor waits for repeatedly, each in a numbered slot.
 *
 * pcoll_mail_wait() examines all of its transfers for every event, which is quadratic in the number
 * of buckets. A wait set persists between waits, like an epoll instance, so that a machine needs to
 * examine only the transfers that are new or have changed.
 */
#ifndef PCOLL_NET_WAIT_SET_H
#define PCOLL_NET_WAIT_SET_H

#include "sim/pcoll/net/index_set.h"
#include "sim/pcoll/net/mail.h"

struct pcoll_wait_set {
    struct pcoll_transfer **slots; /**< NULL for an empty slot */
    struct pcoll_index_set filled;
    /** Filled slots whose transfer may be over. The machine removes those that it has examined. */
    struct pcoll_index_set changed;
};

/** Create a set of @p slots_n empty slots. @return false if there is no memory */
static inline bool pcoll_wait_set_init(struct pcoll_wait_set *set, int slots_n)
{
    *set = (struct pcoll_wait_set){.slots = calloc((size_t)slots_n, sizeof *set->slots)};
    return set->slots && pcoll_index_set_init(&set->filled, slots_n) &&
           pcoll_index_set_init(&set->changed, slots_n);
}

/** Also allowed after a failed init, and for a set that is all zeros. */
static inline void pcoll_wait_set_fini(struct pcoll_wait_set *set)
{
    pcoll_index_set_fini(&set->changed);
    pcoll_index_set_fini(&set->filled);
    free(set->slots);
}

/** Put @p transfer into @p slot. A transfer without activity is ignored. */
static inline void pcoll_wait_set_put(struct pcoll_wait_set *set, int slot,
                                      struct pcoll_transfer *transfer)
{
    if (!transfer->activity || set->slots[slot] == transfer)
        return;
    transfer->set = set;
    transfer->slot = slot;
    set->slots[slot] = transfer;
    pcoll_index_set_add(&set->filled, slot);
    pcoll_index_set_add(&set->changed, slot);
}

/** Empty a filled @p slot. */
static inline void pcoll_wait_set_clear(struct pcoll_wait_set *set, int slot)
{
    set->slots[slot]->set = NULL;
    set->slots[slot] = NULL;
    pcoll_index_set_remove(&set->filled, slot);
    pcoll_index_set_remove(&set->changed, slot);
}

/** For machines: @p transfer, which need not be in a set, may be over now. */
static inline void pcoll_transfer_changed(const struct pcoll_transfer *transfer)
{
    if (transfer->set)
        pcoll_index_set_add(&transfer->set->changed, transfer->slot);
}

/**
 * pcoll_mail_wait() for the transfers of @p set, in the order of their slots. Each machine
 * implements it.
 *
 * @return the slot of a transfer that is over, which the caller must clear; or -1
 */
int pcoll_mail_wait_set(struct pcoll_mail *mail, struct pcoll_wait_set *set, double limit_s);

#endif
