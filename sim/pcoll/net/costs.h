/*
 * What the host's work on a vector or a block of so many bytes takes.
 */
#ifndef PCOLL_NET_COSTS_H
#define PCOLL_NET_COSTS_H

#include "sim/pcoll/net/engine.h"

static inline double pcoll_copy_in_s(const struct pcoll_costs *costs, size_t bytes)
{
    return costs->copy_in_s_per_byte * (double)bytes;
}

/** A gradient is in the send buffer when its copy has ended, so this time precedes the call. */
static inline double pcoll_call_s(const struct pcoll_costs *costs, size_t bytes)
{
    return costs->call_s + pcoll_copy_in_s(costs, bytes);
}

static inline double pcoll_take_s(const struct pcoll_costs *costs, size_t bytes)
{
    return costs->round_s + costs->take_s_per_byte * (double)bytes;
}

static inline double pcoll_block_notice_s(const struct pcoll_costs *costs)
{
    return costs->blocks_go_on ? 0 : costs->notice_s;
}

/** A copy stands for a receive in place, which takes no time. */
static inline double pcoll_add_s(double reduce_s_per_byte, enum pcoll_step_op op, size_t bytes)
{
    return op == PCOLL_REDUCE ? reduce_s_per_byte * (double)bytes : 0;
}

static inline double pcoll_collect_s(const struct pcoll_costs *costs, size_t bytes)
{
    return costs->copy_out_s_per_byte * (double)bytes;
}

#endif
