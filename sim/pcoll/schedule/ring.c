/*
 * Ring allreduce: reduce-scatter around the ring, then allgather around it.
 * Cost: 2(p-1) alpha + 2 n (p-1)/p beta + n (p-1)/p gamma.
 * Any p >= 1; the count may be smaller than p: empty blocks are still sent, they carry the round.
 * Each block is summed along one path and then copied: all ranks end with the same bits.
 * From: P. Patarasuk, X. Yuan, "Bandwidth optimal all-reduce algorithms for clusters of
 * workstations", JPDC 69(2), 2009, section 4.
 */
#include "sim/pcoll/schedule/algorithms.h"

static struct pcoll_span block(int number, int ranks)
{
    const int wrapped = (number + ranks) % ranks;
    return (struct pcoll_span){wrapped, wrapped + 1};
}

static struct pcoll_leg around(int rank, int ranks, int first, enum pcoll_step_op op)
{
    return (struct pcoll_leg){.send_to = (rank + 1) % ranks,
                              .receive_from = (rank - 1 + ranks) % ranks,
                              .send = block(first, ranks),
                              .receive = block(first - 1, ranks),
                              .op = op,
                              .steps_n = ranks - 1,
                              .around = {0, ranks}};
}

int pcoll_ring_build(const struct pcoll_schedule_of *of, struct pcoll_leg *legs, int *blocks)
{
    *blocks = of->ranks;
    if (of->ranks == 1)
        return 0;
    legs[0] = around(of->rank, of->ranks, of->rank, PCOLL_REDUCE);
    legs[1] = around(of->rank, of->ranks, of->rank + 1, PCOLL_COPY);
    return 2;
}
