/*
 * The vectors of one collective on one rank: the send buffer, the round's vector, and the results
 * that no call has returned yet.
 *
 * A vector moves from one role to the next without being copied, and then becomes a spare. The most
 * recently used spare is reused first, so a rank that is never late touches only one vector. A
 * phantom collective has no vectors.
 */
#ifndef PCOLL_NET_BUFFERS_H
#define PCOLL_NET_BUFFERS_H

#include "sim/pcoll/net/engine.h"

/** A completed round that waits for its call (PCOLL_RESULT_IN_ORDER). */
struct pcoll_queued_round {
    struct pcoll_queued_round *next;
    struct pcoll_outcome outcome;
    void *sum;
};

/** Vectors allocated at the start. Only the in-order result can need more. */
#define PCOLL_RESERVED_VECTORS 3

struct pcoll_buffers {
    const struct pcoll_spec *spec; /**< borrowed */
    size_t bytes;                  /**< of a vector; 0: there are no values */
    void *send, *round, *result;   /**< NULL while the role has no vector */
    void *lent;                    /**< room for the header of the block being sent */
    void *packed;                  /**< a message of several pieces; NULL if there is none */
    size_t packed_n;               /**< elements that fit into it */
    char overwritten[sizeof(struct pcoll_header)];
    struct pcoll_queued_round *oldest, *newest;
    void *spares[PCOLL_RESERVED_VECTORS];
    int spares_n;
    bool is_delivered; /**< the caller's buffer already holds the sum of its round */
};

enum pcoll_status pcoll_buffers_init(struct pcoll_buffers *buffers, const struct pcoll_spec *spec);
/** Also after a failed init, and if all is zero. */
void pcoll_buffers_fini(struct pcoll_buffers *buffers);

/** Make room for sending the message of @p step. @return false if there is no memory */
bool pcoll_buffers_prepare(struct pcoll_buffers *buffers, const struct pcoll_step *step);

/** The gradient @p in goes into the send buffer as @p how says. */
void pcoll_buffers_deposit(struct pcoll_buffers *buffers, enum pcoll_deposit how, const void *in);

/** The send buffer becomes the round's vector, or zeros do if there is @p nothing in it. */
void pcoll_buffers_take(struct pcoll_buffers *buffers, bool nothing);

/**
 * Lend the range that @p step sends, together with the bytes before it as room for the header.
 * Several pieces are first copied into one range.
 *
 * @return the start of that room; NULL for a phantom collective
 */
void *pcoll_buffers_lend(struct pcoll_buffers *buffers, const struct pcoll_schedule *schedule,
                         const struct pcoll_step *step);

/** The block has left: restore the bytes that its header has overwritten. */
void pcoll_buffers_restore(struct pcoll_buffers *buffers);

/** Apply the received @p block of @p step to its range. */
void pcoll_buffers_apply(struct pcoll_buffers *buffers, const struct pcoll_schedule *schedule,
                         const struct pcoll_step *step, const void *block);

/**
 * Instead of applying the last @p step of a round, assemble the sum in the buffer @p out of the
 * call that waits for it. This saves one copy of the block, which can be half of the vector.
 *
 * @return false, without any change, if the sum has to stay in the buffers
 */
bool pcoll_buffers_deliver(struct pcoll_buffers *buffers, const struct pcoll_step *step,
                           const void *block, void *out);

/**
 * The round's vector is complete: it becomes the result, is added to it (cumulative), or is queued
 * with its @p outcome (in order).
 *
 * @return PCOLL_EMEMORY if the queue cannot grow; the round's sum is then lost
 */
enum pcoll_status pcoll_buffers_publish(struct pcoll_buffers *buffers,
                                        const struct pcoll_outcome *outcome) PCOLL_MUST_CHECK;

/**
 * Write what a returning call gets to @p out, if it is not NULL. For the in-order result that is
 * the sum of the queued rounds up to @p step, and @p outcome is set to that of the last of them.
 */
void pcoll_buffers_collect(struct pcoll_buffers *buffers, uint32_t step, void *out,
                           struct pcoll_outcome *outcome);

#endif
