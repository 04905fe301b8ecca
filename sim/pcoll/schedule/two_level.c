/*
 * Halving and doubling on nodes of several ranks each: reduce-scatter inside each node, allreduce
 * among the ranks with the same number in their nodes, allgather inside each node.
 *
 * With g ranks a node and N nodes, S bytes: 2 S (g-1)/g inside a node and 2 S/g (N-1)/N between
 * nodes for each rank, in 2 log2(gN) steps where both are powers of two. Otherwise ranks go around
 * a ring as far as they are not, or, between nodes, fold (fold.h) where blocks are too small for
 * the steps of a ring to pay. If nodes differ in their ranks, this is Rabenseifner's algorithm.
 *
 * Composition of levels: E. Chan, M. Heimlich, A. Purkayastha, R. van de Geijn, "Collective
 * communication: theory, practice, and experience", CCPE 19(13), 2007, section 6.
 */
#include <stdbool.h>

#include "sim/pcoll/schedule/algorithms.h"
#include "sim/pcoll/schedule/fold.h"
#include "sim/pcoll/schedule/halving.h"

/* A ring of three has no more steps than a fold. */
static bool takes_ring(const struct pcoll_schedule_of *of, int nodes)
{
    const int ring = nodes / (nodes & -nodes);
    return ring <= 3 || of->count / (size_t)of->ranks >= PCOLL_RING_ELEMENTS_MIN;
}

int pcoll_two_level_build(const struct pcoll_schedule_of *of, struct pcoll_leg *legs, int *blocks)
{
    const int known = of->node_ranks > 0 ? of->node_ranks : 1;
    const int on_node = known < of->ranks ? known : of->ranks;
    if (of->ranks % on_node != 0)
        return pcoll_rabenseifner_build(of, legs, blocks);
    const int nodes = of->ranks / on_node, node = of->rank / on_node, number = of->rank % on_node;
    const struct pcoll_group inside = {node * on_node, 1, on_node, number};
    const struct pcoll_group between = {number, on_node, nodes, node};
    const bool is_ring = takes_ring(of, nodes);
    *blocks = on_node * (is_ring ? nodes : pcoll_fold_of(node, nodes).core_ranks);
    struct pcoll_way way = {.legs = legs, .held = {0, *blocks}};
    pcoll_halve_with_ring(&inside, &way);
    if (is_ring)
        pcoll_halve_with_ring(&between, &way);
    else
        pcoll_halve_with_fold(&between, &way);
    pcoll_turn_round(&way);
    return way.legs_n;
}
