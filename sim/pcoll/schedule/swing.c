/*
 * Swing: a reduce-scatter by halving and its allgather, with partners that alternate between the
 * two directions around a ring. They are about two thirds as far away as Rabenseifner's.
 * Cost: as Rabenseifner's; a number of ranks that is no power of two is folded (fold.h).
 * From: D. De Sensi, T. Bonato, D. Saam, T. Hoefler, "Swing: Short-cutting Rings for Higher
 * Bandwidth Allreduce", NSDI 2024.
 */
#include <stdint.h>

#include "sim/pcoll/schedule/algorithms.h"
#include "sim/pcoll/schedule/fold.h"
#include "sim/pcoll/schedule/halving.h"

/* Even ranks add the distance 1 - 2 + 4 - ... + (-2)^step, and odd ranks subtract it.
   @param ranks  a power of two */
static int partner_of(int rank, int step, int ranks)
{
    const int64_t power = INT64_C(2) << step;
    const int64_t distance = (step % 2 == 0 ? 1 + power : 1 - power) / 3;
    return (int)((rank + ranks + (rank % 2 == 0 ? distance : -distance)) % ranks);
}

/* All distances from a step on are equal modulo 2^(step + 1). The ranks that these steps reach are
   therefore those with the remainder of the rank itself or of its partner in that step.
   @return the lowest of them */
static int lowest_reached(int rank, int step, const struct pcoll_fold *fold)
{
    if (step == fold->core_log2)
        return rank;
    const int modulus = 2 << step;
    const int own = rank % modulus, other = partner_of(rank, step, fold->core_ranks) % modulus;
    return own < other ? own : other;
}

int pcoll_swing_build(const struct pcoll_schedule_of *of, struct pcoll_leg *legs, int *blocks)
{
    const struct pcoll_fold fold = pcoll_fold_of(of->rank, of->ranks);
    struct pcoll_way way = {.legs = legs, .held = {0, fold.core_ranks}};
    *blocks = fold.core_ranks;
    way.legs_n = pcoll_fold_in(&fold, fold.partner, way.held, legs);
    for (int step = 0; fold.core_rank != PCOLL_NOBODY && step < fold.core_log2; step++) {
        const int partner = partner_of(fold.core_rank, step, fold.core_ranks);
        pcoll_halve(&way, pcoll_fold_rank(&fold, partner),
                    lowest_reached(fold.core_rank, step + 1, &fold) <
                        lowest_reached(partner, step + 1, &fold));
    }
    pcoll_turn_round(&way);
    return way.legs_n;
}
