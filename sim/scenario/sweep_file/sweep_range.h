/*
 * Ranges in sweep files: {from, to, step} or {from, to, factor}, of numbers, sizes or times.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_SWEEP_RANGE_H
#define PCS_SCENARIO_SWEEP_FILE_SWEEP_RANGE_H

#include "sim/base/yaml/yaml.h"

/**
 * Expand a range to the list of its values: sizes as numbers of bytes, times in seconds.
 *
 * @return a list that lives as long as @p document, or NULL with @p error
 */
const struct pcs_node *pcs_sweep_range_expand(struct pcs_document *document,
                                              const struct pcs_node *mapping,
                                              struct pcs_error *error);

#endif
