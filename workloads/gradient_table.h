/*
 * Recorded sparse gradients, which a run replays in place of synthetic ones.
 */
#ifndef PCS_WORKLOADS_GRADIENT_TABLE_H
#define PCS_WORKLOADS_GRADIENT_TABLE_H

#include "sim/base/text/error.h"
#include "workloads/gradients.h"

/**
 * Read a CSV file with the columns step, rank, index and value, in any order of rows. Blocks.
 *
 * @param elements  the length of a gradient; every index must be below it
 * @return the table, owned by the caller; NULL with @p error
 */
struct pcs_gradient_table *pcs_gradient_table_read(const char *path, uint64_t elements,
                                                   struct pcs_error *error);

void pcs_gradient_table_destroy(struct pcs_gradient_table *table);

void pcs_gradient_table_size(const struct pcs_gradient_table *table, uint32_t *steps,
                             uint32_t *ranks);

/**
 * Look up one gradient. Steps and ranks beyond those of the table wrap around.
 *
 * @return its @p n entries, sorted by index and owned by the table
 */
const struct pcs_gradient_entry *pcs_gradient_table_find(const struct pcs_gradient_table *table,
                                                         uint32_t step, uint32_t rank, size_t *n);

#endif
