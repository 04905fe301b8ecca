/*
 * The base of a command is the scenario to which its overrides apply.
 *
 * A stored scenario has its defaults written out, and they would defeat another kind or preset. Its
 * base is therefore the keys that its author stated. If these are unknown, the file keeps all its
 * values, and a warning names those that do not follow the overrides.
 */
#ifndef PCS_SCENARIO_BASE_H
#define PCS_SCENARIO_BASE_H

#include "sim/scenario/load.h"

/** Everything lives in the document. */
struct pcs_base {
    const struct pcs_node *as_read;
    const struct pcs_node *file;   /**< the same after its migration */
    enum pcs_tree_origin origin;   /**< of the file */
    bool is_unedited;              /**< it is the file that a result has stored */
    const struct pcs_node *stated; /**< restored from the record in its manifest; or NULL */
    const char *record;            /**< or NULL */
    unsigned former_defaults; /**< that `stated` or the lean trees need to give the file's values */
    /** Without `stated`, a written-out file less the keys that have their defaults; or NULL. It
        serves only for warnings, because the author may have chosen these values. */
    const struct pcs_node *lean;
    const struct pcs_node *lean_for_preset; /**< the same less its platform; or NULL */
};

/**
 * Find the base of the tree @p file. Blocks.
 *
 * @param has_overrides  if false, neither `stated` nor the lean trees are made
 * @return 0, or -1 with @p error if the file cannot be migrated or its data do not fit into memory
 */
int pcs_base_open(struct pcs_base *base, struct pcs_document *document, const struct pcs_node *file,
                  bool has_overrides, struct pcs_error *error);

/** @return the context for loading one of the trees of a base */
static inline struct pcs_load_context pcs_base_context(const struct pcs_base *base,
                                                       enum pcs_tree_origin origin)
{
    return (struct pcs_load_context){.origin = origin,
                                     .former_defaults =
                                         origin == PCS_TREE_RESTORED ? base->former_defaults : 0};
}

/** Applies a command's overrides to a copy of a tree, and loads it as pcs_scenario_load() does. */
struct pcs_base_loader {
    int (*load)(void *context, const struct pcs_node *tree, enum pcs_tree_origin origin,
                struct pcs_scenario *scenario, struct pcs_error *error);
    void *context;
};

/** Load a base with its overrides. The loader may be called several times, and its last call gives
 *  the scenario. @return as pcs_scenario_load() */
int pcs_base_load(const struct pcs_base *base, struct pcs_base_loader loader,
                  struct pcs_scenario *scenario, struct pcs_error *error);

#endif
