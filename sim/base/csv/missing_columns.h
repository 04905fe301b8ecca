/*
 * The columns that a table lacks. One message names all of them.
 */
#ifndef PCS_TEXT_MISSING_COLUMNS_H
#define PCS_TEXT_MISSING_COLUMNS_H

/** Start with zeros. The message is "no column FIRST in the header", followed by `others`. */
struct pcs_missing_columns {
    const char *first; /**< borrowed; NULL while no column is missing */
    char others[640];  /**< such as ", nor step, compute_s"; or "" */
};

void pcs_missing_columns_add(struct pcs_missing_columns *missing, const char *name);

#endif
