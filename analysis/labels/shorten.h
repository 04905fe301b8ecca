/*
 * Short labels for the values of a varied key. No label loses what tells it from the others.
 */
#ifndef PCS_ANALYSIS_LABELS_SHORTEN_H
#define PCS_ANALYSIS_LABELS_SHORTEN_H

#include "analysis/labels/dimension.h"

/** Label the levels. If their mappings differ in one member only, that names the dimension. */
void pcs_labels_shorten(struct pcs_dimension *dimension);

/** Take a member out of the label of a mapping, as "kind" out of "kind: solo, drawn: 2". */
void pcs_label_drop_member(struct pcs_string *label, const char *name);

/**
 * Append a number to each label that repeats an earlier one.
 *
 * @param stride  the distance between two labels, in bytes
 */
void pcs_labels_number_repeats(struct pcs_string *labels, size_t stride, int n);

#endif
