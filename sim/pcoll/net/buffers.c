#include "sim/pcoll/net/buffers.h"

#include <stdlib.h>
#include <string.h>

#include "sim/pcoll/net/payload.h"

static size_t bytes_of(const struct pcoll_buffers *b, size_t elements)
{
    return elements * pcoll_type_bytes(b->spec->type);
}

/* ---- spare vectors --------------------------------------------------------------------------- */

/* Each vector is preceded by room for the header of a block that starts at its first element. */
#define HEADROOM sizeof(struct pcoll_header)

static void free_vector(void *vector)
{
    if (vector)
        free((char *)vector - HEADROOM);
}

/* @return false if there is no memory for @p n spares */
static bool reserve(struct pcoll_buffers *b, int n)
{
    while (b->bytes > 0 && b->spares_n < n) {
        char *memory = pcoll_payload_allocate(HEADROOM + b->bytes);
        if (!memory)
            return false;
        b->spares[b->spares_n++] = memory + HEADROOM;
    }
    return true;
}

/* The send buffer and the round always find a spare: enqueue() replaces the vectors it keeps. */
static void *use_spare(struct pcoll_buffers *b)
{
    return b->spares[--b->spares_n];
}

static void *move(void **role)
{
    void *vector = *role;
    *role = NULL;
    return vector;
}

static void recycle(struct pcoll_buffers *b, void *vector)
{
    if (vector && b->spares_n < PCOLL_RESERVED_VECTORS)
        b->spares[b->spares_n++] = vector;
    else
        free_vector(vector);
}

/* ---- the queue of the in-order result -------------------------------------------------------- */

static enum pcoll_status enqueue(struct pcoll_buffers *b, void *sum,
                                 const struct pcoll_outcome *outcome)
{
    struct pcoll_queued_round *queued = reserve(b, b->send ? 1 : 2) ? malloc(sizeof *queued) : NULL;
    if (!queued) {
        recycle(b, sum);
        return PCOLL_EMEMORY;
    }
    *queued = (struct pcoll_queued_round){.outcome = *outcome, .sum = sum};
    if (b->oldest)
        b->newest->next = queued;
    else
        b->oldest = queued;
    b->newest = queued;
    return PCOLL_OK;
}

/* @return the sum of the oldest queued round */
static void *dequeue(struct pcoll_buffers *b)
{
    struct pcoll_queued_round *queued = b->oldest;
    void *sum = queued->sum;
    b->oldest = queued->next;
    free(queued);
    return sum;
}

/* ---- from a gradient to a result ------------------------------------------------------------- */

enum pcoll_status pcoll_buffers_init(struct pcoll_buffers *b, const struct pcoll_spec *spec)
{
    *b = (struct pcoll_buffers){.spec = spec};
    b->bytes = spec->phantom ? 0 : bytes_of(b, spec->count);
    if (!reserve(b, PCOLL_RESERVED_VECTORS))
        return PCOLL_EMEMORY;
    if (spec->grouping)
        pcoll_buffers_deposit(b, PCOLL_DEPOSIT_SET, spec->first_weights);
    return PCOLL_OK;
}

void pcoll_buffers_fini(struct pcoll_buffers *b)
{
    while (b->oldest)
        free_vector(dequeue(b));
    while (b->spares_n > 0)
        free_vector(use_spare(b));
    free_vector(b->send);
    free_vector(b->round);
    free_vector(b->result);
    free_vector(b->packed);
}

bool pcoll_buffers_prepare(struct pcoll_buffers *b, const struct pcoll_step *step)
{
    if (b->bytes == 0 || step->pieces_n == 1 || (b->packed && step->send_n <= b->packed_n))
        return true;
    char *memory = pcoll_payload_allocate(HEADROOM + bytes_of(b, step->send_n));
    if (!memory)
        return false;
    free_vector(b->packed);
    b->packed = memory + HEADROOM;
    b->packed_n = step->send_n;
    return true;
}

void pcoll_buffers_deposit(struct pcoll_buffers *b, enum pcoll_deposit how, const void *in)
{
    if (b->bytes == 0 || how == PCOLL_DEPOSIT_NONE)
        return;
    if (!b->send)
        b->send = use_spare(b);
    if (how == PCOLL_DEPOSIT_ADD)
        pcoll_payload_add(b->spec->type, b->send, in, b->spec->count);
    else
        memcpy(b->send, in, b->bytes);
}

void pcoll_buffers_take(struct pcoll_buffers *b, bool nothing)
{
    if (b->bytes > 0 && b->spec->grouping)
        b->round = memcpy(use_spare(b), b->send, b->bytes);
    else if (b->bytes > 0)
        b->round = nothing ? memset(use_spare(b), 0, b->bytes) : move(&b->send);
}

static void pack(struct pcoll_buffers *b, const struct pcoll_schedule *schedule,
                 const struct pcoll_step *step)
{
    char *next = b->packed;
    for (int i = 0; i < step->pieces_n; i++) {
        const struct pcoll_range piece = pcoll_sent_piece(schedule, step, i);
        memcpy(next, (char *)b->round + bytes_of(b, piece.first), bytes_of(b, piece.n));
        next += bytes_of(b, piece.n);
    }
}

void *pcoll_buffers_lend(struct pcoll_buffers *b, const struct pcoll_schedule *schedule,
                         const struct pcoll_step *step)
{
    if (!b->round)
        return NULL;
    if (step->pieces_n > 1) {
        pack(b, schedule, step);
        return (char *)b->packed - HEADROOM;
    }
    b->lent = (char *)b->round + bytes_of(b, step->send_first) - HEADROOM;
    memcpy(b->overwritten, b->lent, HEADROOM);
    return b->lent;
}

void pcoll_buffers_restore(struct pcoll_buffers *b)
{
    if (b->lent)
        memcpy(move(&b->lent), b->overwritten, HEADROOM);
}

void pcoll_buffers_apply(struct pcoll_buffers *b, const struct pcoll_schedule *schedule,
                         const struct pcoll_step *step, const void *block)
{
    if (!b->round || step->receive_n == 0) /* then there may be no block */
        return;
    for (int i = 0; i < step->pieces_n; i++) {
        const struct pcoll_range piece = pcoll_received_piece(schedule, step, i);
        char *range = (char *)b->round + bytes_of(b, piece.first);
        if (step->op == PCOLL_COPY || step->op == PCOLL_GATHER)
            memcpy(range, block, bytes_of(b, piece.n));
        else
            pcoll_payload_add(b->spec->type, range, block, piece.n);
        block = (const char *)block + bytes_of(b, piece.n);
    }
}

bool pcoll_buffers_deliver(struct pcoll_buffers *b, const struct pcoll_step *step,
                           const void *block, void *out)
{
    if (!b->round || b->result || b->oldest || b->spec->result == PCOLL_RESULT_LATEST ||
        step->op != PCOLL_COPY || step->receive_n == 0 || step->pieces_n > 1)
        return false;
    const size_t first = bytes_of(b, step->receive_first),
                 end = first + bytes_of(b, step->receive_n);
    memcpy((char *)out + first, block, end - first);
    memcpy(out, b->round, first);
    memcpy((char *)out + end, (char *)b->round + end, b->bytes - end);
    recycle(b, move(&b->round));
    b->is_delivered = true;
    return true;
}

static void add_to_result(struct pcoll_buffers *b, void *sum)
{
    if (!b->result) {
        b->result = sum;
        return;
    }
    pcoll_payload_add(b->spec->type, b->result, sum, b->spec->count);
    recycle(b, sum);
}

enum pcoll_status pcoll_buffers_publish(struct pcoll_buffers *b,
                                        const struct pcoll_outcome *outcome)
{
    if (b->spec->result == PCOLL_RESULT_IN_ORDER)
        return enqueue(b, move(&b->round), outcome);
    if (b->spec->result == PCOLL_RESULT_LATEST)
        recycle(b, move(&b->result));
    add_to_result(b, move(&b->round));
    return PCOLL_OK;
}

void pcoll_buffers_collect(struct pcoll_buffers *b, uint32_t step, void *out,
                           struct pcoll_outcome *outcome)
{
    while (b->oldest && b->oldest->outcome.newest_round <= step) {
        *outcome = b->oldest->outcome;
        add_to_result(b, dequeue(b));
    }
    if (b->is_delivered && b->result)
        pcoll_payload_add(b->spec->type, out, b->result, b->spec->count);
    else if (out && b->result)
        memcpy(out, b->result, b->bytes);
    else if (out && !b->is_delivered)
        memset(out, 0, b->bytes);
    b->is_delivered = false;
    if (b->spec->result != PCOLL_RESULT_LATEST)
        recycle(b, move(&b->result));
}
