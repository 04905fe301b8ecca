/*
 * Counts the entries that each round of a partial collective takes. Where nobody needs the sum,
 * only these numbers decide what adding it costs, so the rounds need not carry the entries.
 */
#ifndef PCOLL_SPARSE_TALLY_H
#define PCOLL_SPARSE_TALLY_H

#include "sim/pcoll/net/engine.h"
#include "sim/pcoll/sparse/commons.h"

/** One rank's part. The first three members are set by its owner, and the rest begins as zero. */
struct pcoll_tally {
    struct pcoll_host *host;
    struct pcoll_round_entries *all; /**< of the commons */
    struct pcoll_observer observer;  /**< hears all that the tally hears */
    struct pcoll_round_entries own;
    uint32_t step;               /**< of the newest selection */
    size_t newest_n, previous_n; /**< entries of that selection, and of the one before */
};

void pcoll_tally_fini(struct pcoll_tally *tally);

/** @return what must observe the collective; it borrows @p tally */
struct pcoll_observer pcoll_tally_observer(struct pcoll_tally *tally);

/** Note that the call of @p step is about to bring @p n entries. */
void pcoll_tally_select(struct pcoll_tally *tally, uint32_t step, size_t n);

/** @return the entries of the other ranks in @p round, which this rank has completed */
uint64_t pcoll_tally_others(const struct pcoll_tally *tally, uint32_t round);

#endif
