/*
 * Numeric columns for varied times, sizes and rates, whose values such as "10us" are text.
 */
#ifndef PCS_ANALYSIS_LABELS_QUANTITIES_H
#define PCS_ANALYSIS_LABELS_QUANTITIES_H

#include "analysis/labels/dimension.h"

/** Zero-initialised, there are none. */
struct pcs_quantities {
    struct pcs_dimension *columns;
    int n;
};

/** Add a column for a key if all its values are times, sizes or rates. The arguments are those of
 *  pcs_dimension_init(). */
void pcs_quantities_add(struct pcs_quantities *quantities, const char *key, const void *items,
                        int n, pcs_item_value *value_of);
void pcs_quantities_fini(struct pcs_quantities *quantities);

/** Append the names of the columns to a header: each key with its unit, as in "costs.call_s". */
void pcs_quantities_put_names(const struct pcs_quantities *quantities, FILE *out);

/** Append the numbers that @p n items share to a row. A field is empty where they differ. */
void pcs_quantities_put_numbers(const struct pcs_quantities *quantities, const int *items, int n,
                                FILE *out);

/** @return whether a column's name ends in one of the units */
bool pcs_quantities_has_unit(const char *column);

#endif
