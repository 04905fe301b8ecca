/*
 * Swing: a reduce-scatter by halving and its allgather, with partners that alternate between the
 * two directions around a ring. They are about two thirds as far away as Rabenseifner's.
 * Cost: 2 ceil(log2 P) alpha + 2 n beta (P - 1) / P for every even P. An odd number of ranks is
 * folded (fold.h), which the paper does not do.
 * From: D. De Sensi, T. Bonato, D. Saam, T. Hoefler, "Swing: Short-cutting Rings for Higher
 * Bandwidth Allreduce", NSDI 2024.
 */
#include <stdint.h>

#include "sim/pcoll/schedule/algorithms.h"
#include "sim/pcoll/schedule/fold.h"
#include "sim/pcoll/schedule/halving.h"

/* Even ranks add the distance 1 - 2 + 4 - ... + (-2)^step, and odd ranks subtract it. */
static int64_t distance_of(int step)
{
    const int64_t power = INT64_C(2) << step;
    return (step % 2 == 0 ? 1 + power : 1 - power) / 3;
}

static int modulo(int64_t value, int modulus)
{
    return (int)((value % modulus + modulus) % modulus);
}

/* @param ranks  an even number */
static int partner_of(int rank, int step, int ranks)
{
    return modulo(rank + (rank % 2 == 0 ? 1 : -1) * distance_of(step), ranks);
}

/* All distances from a step on are equal modulo 2^(step + 1). The ranks that these steps reach are
   therefore those with the remainder of the rank itself or of its partner in that step.
   @return the lowest of them */
static int lowest_reached(int rank, int step, int ranks)
{
    if (ranks >> step == 1)
        return rank;
    const int modulus = 2 << step;
    const int own = rank % modulus, other = partner_of(rank, step, ranks) % modulus;
    return own < other ? own : other;
}

static bool keeps_lower(int rank, int step, int ranks)
{
    return lowest_reached(rank, step + 1, ranks) <
           lowest_reached(partner_of(rank, step, ranks), step + 1, ranks);
}

static void halve_with_fold(const struct pcoll_fold *fold, struct pcoll_way *way)
{
    way->legs_n = pcoll_fold_in(fold, fold->partner, way->held, way->legs);
    for (int step = 0; fold->core_rank != PCOLL_NOBODY && step < fold->core_log2; step++) {
        const int partner = partner_of(fold->core_rank, step, fold->core_ranks);
        pcoll_halve(way, pcoll_fold_rank(fold, partner),
                    keeps_lower(fold->core_rank, step, fold->core_ranks));
    }
}

/*
 * P = 2^twos * m ranks, with an odd m > 1. Each rank sums one block, and holds the blocks of the
 * ranks that its remaining steps reach. A block that two of its steps could carry goes in the later
 * one.
 *
 * The first twos - 1 steps are halvings, which leave 2m blocks. These form m pieces, each for two
 * ranks that are partners in the last step; the even one of them, divided by 2^twos, numbers the
 * piece. From then on a rank holds pieces at equal distances modulo m, and each step doubles the
 * distance. Such a message is not one range of the vector.
 */
struct even_ranks {
    int n, twos, steps;
    struct pcoll_span around; /* the 2m blocks */
};

/* @return the lowest even rank that @p rank reaches from @p step on, if ranks did not wrap */
static int64_t first_reached(const struct even_ranks *ranks, int rank, int step)
{
    int64_t from_even = 0, from_odd = -distance_of(ranks->steps - 1);
    for (int i = ranks->steps - 2; i >= step; i--) {
        const int64_t via_odd = from_odd + distance_of(i), via_even = from_even - distance_of(i);
        from_even = via_odd < from_even ? via_odd : from_even;
        from_odd = via_even < from_odd ? via_even : from_odd;
    }
    return rank + (rank % 2 == 0 ? from_even : from_odd);
}

/* The pieces that @p rank holds after @p step begin a series at equal distances.
   @return the piece of that series that follows the first @p skipped */
static struct pcoll_span piece_of(const struct even_ranks *ranks, int rank, int step, int skipped)
{
    const int64_t owner = first_reached(ranks, rank, step + 1) + skipped * (INT64_C(4) << step);
    const int first =
        ranks->around.first + PCOLL_PIECE_BLOCKS * (modulo(owner, ranks->n) >> ranks->twos);
    return (struct pcoll_span){first, first + PCOLL_PIECE_BLOCKS};
}

static struct pcoll_leg exchange_pieces(const struct even_ranks *ranks, int rank, int step)
{
    const int partner = partner_of(rank, step, ranks->n), all = ranks->n >> ranks->twos;
    const int kept = 1 << (ranks->steps - 2 - step);
    /* Only in the first of these steps do both partners keep some of the same pieces. */
    const bool overlaps = step == ranks->twos - 1;
    const int skipped = overlaps ? kept : 0, n = overlaps ? all - kept : kept;
    const int distance = modulo(INT64_C(4) << step >> ranks->twos, all);
    return (struct pcoll_leg){.send_to = partner,
                              .receive_from = partner,
                              .send = piece_of(ranks, overlaps ? rank : partner, step, skipped),
                              .receive = piece_of(ranks, overlaps ? partner : rank, step, skipped),
                              .op = PCOLL_REDUCE,
                              .around = ranks->around,
                              .stride = n > 1 ? PCOLL_PIECE_BLOCKS * distance : 0,
                              .pieces_n = n};
}

static void halve_and_skip(int rank, int n, struct pcoll_way *way)
{
    struct even_ranks ranks = {.n = n, .twos = 1, .steps = 3};
    int step = 0;

    while ((n >> ranks.twos) % 2 == 0)
        ranks.twos++;
    while (INT64_C(1) << ranks.steps < n)
        ranks.steps++;
    for (; step < ranks.twos - 1; step++)
        pcoll_halve(way, partner_of(rank, step, n), keeps_lower(rank, step, n));
    ranks.around = way->held;
    for (; step < ranks.steps - 1; step++)
        way->legs[way->legs_n++] = exchange_pieces(&ranks, rank, step);
    way->held = piece_of(&ranks, rank, step - 1, 0);
    pcoll_halve(way, partner_of(rank, step, n), rank % 2 == 0);
}

bool pcoll_swing_skips_blocks(int ranks)
{
    return ranks % 2 == 0 && (ranks & (ranks - 1)) != 0;
}

int pcoll_swing_build(const struct pcoll_schedule_of *of, struct pcoll_leg *legs, int *blocks)
{
    const struct pcoll_fold fold = pcoll_fold_of(of->rank, of->ranks);
    const bool skips = pcoll_swing_skips_blocks(of->ranks);
    *blocks = skips ? of->ranks : fold.core_ranks;
    struct pcoll_way way = {.legs = legs, .held = {0, *blocks}};

    if (skips)
        halve_and_skip(of->rank, of->ranks, &way);
    else
        halve_with_fold(&fold, &way);
    pcoll_turn_round(&way);
    return way.legs_n;
}
