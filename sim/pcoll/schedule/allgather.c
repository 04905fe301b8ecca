/*
 * Allgather by recursive doubling: rank r's block r of the vector to all ranks.
 * Cost: log2 p alpha + n (p-1)/p beta for p = 2^k; any other p: the extra ranks give their block to
 * the next rank before and get the whole vector from it afterwards, on top 2 alpha + (1 + 1/p) n
 * beta. The order of ranks is such that what a rank of the core holds is one range (fold.h).
 * From: R. Thakur, R. Rabenseifner, W. Gropp, "Optimization of Collective Communication Operations
 * in MPICH", IJHPCA 19(1), 2005, section 4.1.
 */
#include <stdbool.h>

#include "sim/pcoll/schedule/algorithms.h"
#include "sim/pcoll/schedule/fold.h"

/* First rank whose block ranks [core_rank, ...) of the core begin with. */
static int first_of(const struct pcoll_fold *fold, int core_rank)
{
    return core_rank < fold->extra ? 2 * core_rank : core_rank + fold->extra;
}

/* The block of the rank that sits out, to its partner. */
static int give(const struct pcoll_fold *fold, int rank, struct pcoll_leg *leg)
{
    const bool sits_out = fold->core_rank == PCOLL_NOBODY;
    const int block = sits_out ? rank : fold->partner;
    const int n = pcoll_fold_in(fold, fold->partner, (struct pcoll_span){block, block + 1}, leg);
    if (n > 0 && !sits_out)
        leg->op = PCOLL_GATHER;
    return n;
}

static int double_up(const struct pcoll_schedule_of *of, struct pcoll_leg *legs, int *blocks)
{
    const struct pcoll_fold fold = pcoll_fold_of(of->rank, of->ranks);
    int n = give(&fold, of->rank, legs);
    *blocks = of->ranks;
    for (int level = 0; fold.core_rank != PCOLL_NOBODY && level < fold.core_log2; level++) {
        const int size = 1 << level, partner = fold.core_rank ^ size;
        const int mine = fold.core_rank & ~(size - 1), theirs = partner & ~(size - 1);
        const int peer = pcoll_fold_rank(&fold, partner);
        legs[n++] =
            (struct pcoll_leg){.send_to = peer,
                               .receive_from = peer,
                               .send = {first_of(&fold, mine), first_of(&fold, mine + size)},
                               .receive = {first_of(&fold, theirs), first_of(&fold, theirs + size)},
                               .op = PCOLL_GATHER};
    }
    return n + pcoll_fold_out(&fold, fold.partner, (struct pcoll_span){0, of->ranks}, legs + n);
}

/* A fold between nodes would send the whole vector. */
static int ranks_on_node(const struct pcoll_schedule_of *of)
{
    const bool folds = (of->ranks & (of->ranks - 1)) != 0;
    return of->node_ranks > 1 && of->ranks % of->node_ranks == 0 && !folds ? of->node_ranks : 1;
}

/* Neighbouring blocks lie on different nodes, so the short messages are those between nodes. */
int pcoll_allgather_block(const struct pcoll_schedule_of *of)
{
    const int on_node = ranks_on_node(of);
    return of->rank % on_node * (of->ranks / on_node) + of->rank / on_node;
}

static int rank_of_block(const struct pcoll_schedule_of *of, int block)
{
    const int on_node = ranks_on_node(of), nodes = of->ranks / on_node;
    return block == PCOLL_NOBODY ? block : block % nodes * on_node + block / nodes;
}

int pcoll_allgather_build(const struct pcoll_schedule_of *of, struct pcoll_leg *legs, int *blocks)
{
    struct pcoll_schedule_of by_block = *of;
    by_block.rank = pcoll_allgather_block(of);
    const int n = double_up(&by_block, legs, blocks);
    for (int i = 0; i < n; i++) {
        legs[i].send_to = rank_of_block(of, legs[i].send_to);
        legs[i].receive_from = rank_of_block(of, legs[i].receive_from);
    }
    return n;
}
