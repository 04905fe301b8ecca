/*
 * The size of a model's gradient, such as 534189296 B, means little to a reader. Wherever it stands
 * for the model, as on the axis of a map, it is labelled with the model's name.
 */
#ifndef PCS_ANALYSIS_LABELS_MODEL_SIZES_H
#define PCS_ANALYSIS_LABELS_MODEL_SIZES_H

#include "analysis/labels/dimension.h"

/** Relabel the @p sizes that only items with one of the @p models have. Their numbers stay. */
void pcs_labels_name_sizes(struct pcs_dimension *sizes, const struct pcs_dimension *models,
                           int items_n);

#endif
