/*
 * The base of a command is the scenario to which its overrides apply.
 *
 * A stored scenario has its defaults written out, and they would defeat another kind or preset. Its
 * base is therefore the keys that its author stated. If these are unknown, the file keeps all its
 * values, and a warning says that they do not follow the overrides.
 */
#ifndef PCS_SCENARIO_BASE_H
#define PCS_SCENARIO_BASE_H

#include "sim/scenario/load.h"

/** Everything lives in the document. */
struct pcs_base {
    const struct pcs_node *as_read;
    const struct pcs_node *file;     /**< the same after its migration */
    const struct pcs_node *tree;     /**< that file, or what the record in its manifest restores */
    struct pcs_load_context context; /**< for loading that tree */
    bool is_unedited;                /**< it is the file that a result has stored */
};

/**
 * Find the base of the tree @p file. Blocks.
 *
 * @param has_overrides  if false, nothing is restored
 * @return 0, or -1 with @p error if the file cannot be migrated
 */
int pcs_base_open(struct pcs_base *base, struct pcs_document *document, const struct pcs_node *file,
                  bool has_overrides, struct pcs_error *error);

#endif
