/*
 * Busy spells: periods in which the ranks stall more often, as when they share a file system.
 *
 * A hidden Markov model with a quiet and a busy state is fitted by Viterbi training. It sees only
 * the steps in which stalls begin, so a long stall of one rank is no spell. Both halves of the
 * ranks must confirm the spells, so the episodes of one node are none either.
 *
 * The cost is linear in the number of steps.
 */
#ifndef PCS_WORKLOADS_SPELLS_H
#define PCS_WORKLOADS_SPELLS_H

#include <stddef.h>

struct pcs_spell_step {
    bool begins_stall[2]; /**< whether a rank in each half of the ranks does; set by the caller */
    bool is_busy;         /**< the result */
    bool follows_busy[2]; /**< scratch: the state before a quiet and a busy step on its best path */
};

/** No step is busy unless chance would cluster the stalls so in few logs. */
void pcs_spells_find(struct pcs_spell_step *steps, size_t n);

#endif
