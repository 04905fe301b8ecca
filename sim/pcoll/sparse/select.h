/*
 * Which elements of a vector are worth sending: the k of largest magnitude, or those that reach a
 * threshold. Zeros are never selected.
 *
 * Exact top-k by radix selection on the bits of the magnitude (four passes, no copy, no worst
 * case: quickselect would need a copy of the vector and has one). Magnitudes of finite floats are
 * ordered as their bits are. A sample first narrows a long vector down to a few times k elements,
 * which changes only the time. Of elements tied at the k-th place those of lowest index are taken.
 */
#ifndef PCOLL_SPARSE_SELECT_H
#define PCOLL_SPARSE_SELECT_H

#include <stdbool.h>

#include "sim/pcoll/sparse/entries.h"

/** @return whether no element is infinite or not a number */
bool pcoll_select_is_finite(const struct pcoll_sparse_view *view);

/**
 * Write the @p k elements of largest magnitude, sorted by index; all values are finite.
 *
 * @param out        room for k entries, or as many as the view has
 * @param threshold  the k-th largest magnitude; 0: fewer than k elements differ from zero;
 *                   infinity: k = 0
 * @return entries written
 */
size_t pcoll_select_top(const struct pcoll_sparse_view *view, size_t k, struct pcoll_entry *out,
                        float *threshold);

/**
 * A sample gives a magnitude that somewhat more than @p k elements are likely to reach.
 *
 * @return all of these elements, or none if they are too many or would save no time.
 *         The caller frees them.
 */
struct pcoll_entries pcoll_select_candidates(const struct pcoll_sparse_view *view, size_t k);

/** @return how many elements differ from zero and reach @p threshold in magnitude */
size_t pcoll_select_count(const struct pcoll_sparse_view *view, float threshold);

/** Append them in order, from the stored element @p first on, until @p out is full.
 *  @return the stored element at which to continue, or their number if none is left */
size_t pcoll_select_reaching(const struct pcoll_sparse_view *view, float threshold, size_t first,
                             struct pcoll_entries *out);

/**
 * The threshold that a part @p density of the elements would exceed in magnitude if they were
 * normally distributed with the mean and the variance of @p view: |mean| + z sigma with
 * P(|Z| > z) = density for a standard normal Z.
 */
float pcoll_select_gaussian(const struct pcoll_sparse_view *view, double density);

#endif
