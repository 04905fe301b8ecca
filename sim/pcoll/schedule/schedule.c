/*
 * What all schedules share: steps, and the receive channels.
 */
#include "sim/pcoll/schedule/schedule.h"

#include <stdlib.h>
#include <string.h>

#include "sim/pcoll/schedule/algorithms.h"

static pcoll_schedule_builder *const builders[] = {
    [PCOLL_RECURSIVE_DOUBLING] = pcoll_recursive_doubling_build,
    [PCOLL_RING] = pcoll_ring_build,
    [PCOLL_RABENSEIFNER] = pcoll_rabenseifner_build,
    [PCOLL_TWO_LEVEL] = pcoll_two_level_build,
    [PCOLL_MIXED_RADIX] = pcoll_mixed_radix_build,
    [PCOLL_ALLGATHER] = pcoll_allgather_build,
};

/* Below this, latency matters more than bandwidth: libraries of the MPICH family switch in this
   range, from the fewest rounds to the fewest bytes. */
#define LARGE_BYTES (16 * 1024)

enum pcoll_schedule_kind pcoll_schedule_choose(int ranks, size_t count, size_t bytes)
{
    return bytes < LARGE_BYTES || count < (size_t)ranks ? PCOLL_RECURSIVE_DOUBLING
                                                        : PCOLL_RABENSEIFNER;
}

/* Index of @p rank in @p seen, added to it if new. Linear in the number of different ranks: every
   schedule talks to few ranks (log P) or to a single one (ring). */
static int index_of(int rank, int *seen, int *seen_n)
{
    int i = 0;
    while (i < *seen_n && seen[i] != rank)
        i++;
    if (i == *seen_n)
        seen[(*seen_n)++] = rank;
    return i;
}

/* Number the steps, the senders in the order in which they first occur, and the blocks of each
   pair. */
static void number_legs(struct pcoll_schedule *s)
{
    int receivers[PCOLL_LEGS_MAX], sent_n[PCOLL_LEGS_MAX] = {0}, receivers_n = 0;
    for (int i = 0; i < s->legs_n; i++) {
        struct pcoll_leg *leg = &s->legs[i];
        leg->steps_n = leg->steps_n > 0 ? leg->steps_n : 1;
        leg->first_step = s->steps_n;
        s->steps_n += leg->steps_n;
        leg->channel = -1;
        if (leg->receive_from != PCOLL_NOBODY) {
            leg->channel = index_of(leg->receive_from, s->senders, &s->channels_n);
            leg->receive_number = s->blocks_n[leg->channel];
            s->blocks_n[leg->channel] += leg->steps_n;
        }
        if (leg->send_to != PCOLL_NOBODY) {
            const int receiver = index_of(leg->send_to, receivers, &receivers_n);
            leg->send_number = sent_n[receiver];
            sent_n[receiver] += leg->steps_n;
        }
    }
}

static void link_legs(struct pcoll_schedule *s)
{
    for (int i = 0; i < s->legs_n; i++) {
        int next = i;
        do
            next = next + 1 < s->legs_n ? next + 1 : 0;
        while (s->legs[next].channel != s->legs[i].channel);
        s->legs[i].resume_step = s->legs[next].first_step;
    }
}

enum pcoll_status pcoll_schedule_create(enum pcoll_schedule_kind kind,
                                        const struct pcoll_schedule_of *of,
                                        struct pcoll_schedule **schedule)
{
    if ((unsigned)kind > PCOLL_ALLGATHER || !builders[kind] || of->rank < 0 ||
        of->rank >= of->ranks || of->node_ranks < 0)
        return PCOLL_EARGUMENT;
    struct pcoll_leg legs[PCOLL_LEGS_MAX];
    int blocks;
    const int legs_n = builders[kind](of, legs, &blocks);
    const size_t room = (size_t)legs_n + 1; /* never of size 0 */
    struct pcoll_schedule *s = calloc(1, sizeof *s);
    if (!s)
        return PCOLL_EMEMORY;
    *s = (struct pcoll_schedule){.rank = of->rank,
                                 .ranks = of->ranks,
                                 .count = of->count,
                                 .blocks = blocks,
                                 .block_n = of->count / (size_t)blocks,
                                 .longer_n = (int)(of->count % (size_t)blocks),
                                 .legs_n = legs_n,
                                 .legs = calloc(room, sizeof *s->legs),
                                 .senders = calloc(room, sizeof *s->senders),
                                 .blocks_n = calloc(room, sizeof *s->blocks_n)};
    if (!s->legs || !s->senders || !s->blocks_n) {
        pcoll_schedule_destroy(s);
        return PCOLL_EMEMORY;
    }
    memcpy(s->legs, legs, (size_t)legs_n * sizeof *legs);
    number_legs(s);
    link_legs(s);
    *schedule = s;
    return PCOLL_OK;
}

void pcoll_schedule_destroy(struct pcoll_schedule *schedule)
{
    if (!schedule)
        return;
    free(schedule->blocks_n);
    free(schedule->senders);
    free(schedule->legs);
    free(schedule);
}
