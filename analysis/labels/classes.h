/*
 * Items that are divided into classes by their values of varied keys.
 */
#ifndef PCS_ANALYSIS_LABELS_CLASSES_H
#define PCS_ANALYSIS_LABELS_CLASSES_H

#include "analysis/labels/dimension.h"

/** The classes are numbered in order of first appearance. */
struct pcs_classes {
    int items_n, n;
    int *of;                   /**< for each item */
    int *first;                /**< the first item of each class */
    struct pcs_string *labels; /**< for each item, for the caller to fill */
};

/** Begin with one class of all items. */
void pcs_classes_init(struct pcs_classes *classes, int items_n);
void pcs_classes_fini(struct pcs_classes *classes);

/** @return whether two items of one class differ in a dimension */
bool pcs_classes_differ_in(const struct pcs_classes *classes, const struct pcs_dimension *by);

/** Divide each class by a dimension. */
void pcs_classes_split(struct pcs_classes *classes, const struct pcs_dimension *by);

/** Give the items of each class one label, which differs from those of the other classes. */
void pcs_classes_finish_labels(struct pcs_classes *classes);

static inline const char *pcs_classes_label(const struct pcs_classes *classes, int number)
{
    return pcs_string_text(&classes->labels[classes->first[number]]);
}

#endif
