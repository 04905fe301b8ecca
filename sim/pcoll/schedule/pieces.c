/*
 * Messages that consist of pieces at equal distances around a span of blocks (struct pcoll_leg).
 */
#include <stdint.h>

#include "sim/pcoll/schedule/schedule.h"

/* The sum of floor((first + i * stride) / modulus) for 0 <= i < n, in logarithmic time. As in
   Euclid's algorithm, the lattice points under the line are counted with the axes exchanged. */
static int64_t sum_of_floors(int64_t first, int64_t stride, int64_t modulus, int64_t n)
{
    const int64_t whole = n * (n - 1) / 2 * (stride / modulus) + n * (first / modulus);
    const int64_t rest = stride % modulus, top = rest * n + first % modulus;
    if (rest == 0 || top < modulus)
        return whole;
    return whole + sum_of_floors(top % modulus, modulus, rest, top / modulus);
}

/* A position x lies below the limit, modulo the size, unless adding size - limit makes it wrap. */
int pcoll_blocks_below(const struct pcoll_leg *leg, struct pcoll_span span, int block)
{
    const int size = leg->around.end - leg->around.first, limit = block - leg->around.first;
    const int pieces_n = pcoll_pieces_n(leg);
    int64_t below = (int64_t)pieces_n * PCOLL_PIECE_BLOCKS;

    if (limit <= 0)
        return 0;
    for (int i = 0; limit < size && i < PCOLL_PIECE_BLOCKS; i++) {
        const int64_t first = span.first - leg->around.first + i;
        below -= sum_of_floors(first + size - limit, leg->stride, size, pieces_n) -
                 sum_of_floors(first, leg->stride, size, pieces_n);
    }
    return (int)below;
}

struct pcoll_span pcoll_piece(const struct pcoll_leg *leg, struct pcoll_span span, int piece)
{
    if (leg->stride == 0)
        return span;
    const int64_t offset = span.first - leg->around.first + (int64_t)piece * leg->stride;
    const int first = leg->around.first + (int)(offset % (leg->around.end - leg->around.first));
    return (struct pcoll_span){first, first + PCOLL_PIECE_BLOCKS};
}

static struct pcoll_range range_of(const struct pcoll_schedule *s, struct pcoll_span span)
{
    const size_t first = pcoll_schedule_offset(s, span.first);
    return (struct pcoll_range){first, pcoll_schedule_offset(s, span.end) - first};
}

struct pcoll_range pcoll_sent_piece(const struct pcoll_schedule *s, const struct pcoll_step *step,
                                    int piece)
{
    const struct pcoll_leg *leg = &s->legs[step->leg];
    return step->pieces_n == 1 ? (struct pcoll_range){step->send_first, step->send_n}
                               : range_of(s, pcoll_piece(leg, leg->send, piece));
}

struct pcoll_range pcoll_received_piece(const struct pcoll_schedule *s,
                                        const struct pcoll_step *step, int piece)
{
    const struct pcoll_leg *leg = &s->legs[step->leg];
    return step->pieces_n == 1 ? (struct pcoll_range){step->receive_first, step->receive_n}
                               : range_of(s, pcoll_piece(leg, leg->receive, piece));
}
