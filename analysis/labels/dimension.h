/*
 * A varied key as a plot shows it: its distinct values, their labels, and their numbers.
 */
#ifndef PCS_ANALYSIS_CHARTS_DIMENSION_H
#define PCS_ANALYSIS_CHARTS_DIMENSION_H

#include "analysis/report/report.h"

#define PCS_LABEL_SIZE 256

enum pcs_scale {
    PCS_SCALE_NAMES,
    PCS_SCALE_PLAIN,
    PCS_SCALE_PERCENT,
    PCS_SCALE_BYTES,
    PCS_SCALE_SECONDS,
    PCS_SCALE_RATE
};

struct pcs_level {
    const char *value;          /**< as the runs state it; "" where the key is not set */
    char label[PCS_LABEL_SIZE]; /**< without the part that all values share */
    double number;              /**< in the base unit of the scale; NAN if there is none */
};

struct pcs_dimension {
    const char *key;
    char name[PCS_LABEL_SIZE]; /**< the key, or the one member in which its mappings differ */
    struct pcs_level *levels;  /**< in order of first appearance */
    int levels_n;
    int *level_of; /**< for each group of the report */
    bool has_unset;
    enum pcs_scale scale;
};

/** The dimension borrows from @p report and must be released whatever the result.
 *  @return 0, or -1 when out of memory */
int pcs_dimension_init(struct pcs_dimension *dimension, const struct pcs_report *report,
                       const char *key);
void pcs_dimension_fini(struct pcs_dimension *dimension);

/** Write a size exactly, in the largest unit that divides it: "64 KiB", "25 MB". */
void pcs_label_bytes(double bytes, char label[PCS_LABEL_SIZE]);

#endif
