/*
 * The two-level schedule for any number of nodes. Between nodes it runs one stage for each prime
 * factor of their number, smallest first: a halving for 2 and a ring for the others. Once the
 * blocks are too small for the next ring to pay, the remaining nodes are folded (fold.h), on the
 * part of the vector that the earlier stages have left to each rank.
 *
 * Cost between N nodes, for a part of S bytes: 2 (f - 1) alpha for each factor f, and
 * 2 S (N - 1)/N beta. Folding a remainder R adds 2 (floor(log2 R) + 1) alpha + 2 S R/N beta.
 * For example, 125 nodes take at most 24 steps, where a single ring takes 248.
 */

#include "sim/pcoll/schedule/algorithms.h"
#include "sim/pcoll/schedule/fold.h"
#include "sim/pcoll/schedule/halving.h"

/* Each node of a ring costs a latency, where a fold costs one more block. On GPU clusters the two
   are equal at about 1 MiB. Much smaller blocks are also sent eagerly, and pile up behind a late
   rank. A ring of three has no more steps than a fold. */
#define BLOCK_ELEMENTS_MIN 262144

/* @return the size of the next stage among @p nodes with @p elements each; 0 if they fold */
static int next_factor(int nodes, size_t elements)
{
    int factor = 2;
    if (nodes == 1)
        return 0;
    while (nodes % factor != 0)
        factor = factor > nodes / factor ? nodes : factor + 1;
    return factor <= 3 || elements / (size_t)factor >= BLOCK_ELEMENTS_MIN ? factor : 0;
}

static int ranks_on_node(const struct pcoll_schedule_of *of)
{
    const int known = of->node_ranks > 0 ? of->node_ranks : 1;
    return known < of->ranks ? known : of->ranks;
}

/* @return the number of ranks that all stages before the fold combine */
static int count_staged(const struct pcoll_schedule_of *of)
{
    int staged = ranks_on_node(of), factor;
    while ((factor = next_factor(of->ranks / staged, of->count / (size_t)staged)) > 0)
        staged *= factor;
    return staged;
}

static struct pcoll_group group_of(int rank, int stride, int n)
{
    const int me = rank / stride % n;
    return (struct pcoll_group){.first = rank - me * stride, .stride = stride, .n = n, .me = me};
}

int pcoll_mixed_radix_build(const struct pcoll_schedule_of *of, struct pcoll_leg *legs, int *blocks)
{
    if (of->ranks % ranks_on_node(of) != 0)
        return pcoll_rabenseifner_build(of, legs, blocks);
    const int staged = count_staged(of);
    const struct pcoll_group rest = group_of(of->rank, staged, of->ranks / staged);
    *blocks = staged * pcoll_fold_of(rest.me, rest.n).core_ranks;
    struct pcoll_way way = {.legs = legs, .held = {0, *blocks}};
    for (int stride = 1, n = ranks_on_node(of); n > 0;) {
        const struct pcoll_group stage = group_of(of->rank, stride, n);
        pcoll_halve_with_ring(&stage, &way);
        stride *= n;
        n = next_factor(of->ranks / stride, of->count / (size_t)stride);
    }
    pcoll_halve_with_fold(&rest, &way);
    pcoll_turn_round(&way);
    return way.legs_n;
}

enum pcoll_schedule_kind pcoll_schedule_choose_on_nodes(int ranks, int node_ranks, size_t count)
{
    const struct pcoll_schedule_of of = {.ranks = ranks, .node_ranks = node_ranks, .count = count};
    const int on_node = ranks_on_node(&of), nodes = ranks / on_node;
    const int odd_nodes = nodes / (nodes & -nodes);
    if (ranks % on_node != 0 || odd_nodes <= 3)
        return PCOLL_TWO_LEVEL;
    const bool would_take_ring = count / (size_t)ranks >= PCOLL_RING_ELEMENTS_MIN;
    const bool avoids_ring =
        next_factor(odd_nodes, count / (size_t)(ranks / odd_nodes)) != odd_nodes;
    const bool folds_less =
        count_staged(&of) > on_node && count / (size_t)on_node >= BLOCK_ELEMENTS_MIN;
    return (would_take_ring ? avoids_ring : folds_less) ? PCOLL_MIXED_RADIX : PCOLL_TWO_LEVEL;
}
