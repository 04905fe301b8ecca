/*
 * The words for slow ranks: who they are, and how slow they are in which steps.
 */
#ifndef PCS_COMPARE_CULPRITS_SLOW_TEXT_H
#define PCS_COMPARE_CULPRITS_SLOW_TEXT_H

#include "sim/base/text/growing_string.h"
#include "sim/tools/compare/culprits/slow_ranks.h"

/** What the user calls the ranks. */
struct pcs_rank_names {
    const char *unit; /**< "rank" or "replica" */
    char **names;     /**< of all ranks */
};

/** Append "rank 3", "ranks 32 to 63", "ranks 3, 7 and 9", or "ranks 3, 7 and 5 more". */
void pcs_slow_text_add_names(struct pcs_string *out, const struct pcs_slow_ranks *slow,
                             struct pcs_rank_names names);

/** @return " (one node)" or " (probably one node)" if that is what they are, or else "" */
const char *pcs_slow_text_node(const struct pcs_slow_ranks *slow);

/** Append "2.6", or "1.6 to 2.6" if the slow ranks differ. */
void pcs_slow_text_add_factor(struct pcs_string *out, const struct pcs_slow_ranks *slow);

/** Append sentences on how slow they are and when, such as "It always takes 2.0 times as long." */
void pcs_slow_text_describe(struct pcs_string *out, const struct pcs_slow_ranks *slow,
                            struct pcs_rank_names names);

/** @return the ending of an ordinal number, such as "nd" for 22 */
const char *pcs_ordinal_ending(size_t n);

#endif
