/*
 * The overrides of one combination, and which of them wins (docs/reference/sweep-files.md).
 *
 * They are applied in order. After a section has been replaced, the earlier overrides inside it are
 * applied again: an axis always, and another one if the section leaves its key open.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_OVERRIDES_H
#define PCS_SCENARIO_SWEEP_FILE_OVERRIDES_H

#include "sim/scenario/load.h"

enum pcs_override_source { PCS_FROM_SET, PCS_FROM_AXIS, PCS_FROM_OPTION };

struct pcs_override {
    const char *path; /**< "of[1]" is spelled "of.1" */
    const struct pcs_node *value;
    enum pcs_override_source source;
    int axis;                 /**< its number in the sweep, if it is one */
    bool is_of_kind;          /**< it is an axis that gives the kind, or is zipped with one */
    bool is_left_out;         /**< it does not apply, so it is skipped */
    bool is_given_up;         /**< it is skipped because the section around it cannot have it */
    const char *successor;    /**< today's name of its key */
    const char *former_rival; /**< that it removes in a sweep of release 1; or NULL */
    struct pcs_override *next;

    /* pcs_overrides_apply() sets the rest. */
    const struct pcs_node *expanded;      /**< its value without short forms */
    const struct pcs_override *erased_by; /**< or NULL */
    bool has_survived;                    /**< it is no axis, and was applied again */
};

/** Append an override to a list. @return it */
struct pcs_override *pcs_overrides_add(struct pcs_document *document, struct pcs_override **list,
                                       const char *path, const struct pcs_node *value,
                                       enum pcs_override_source source);

/** Blocks, because it may read a preset. @return 0, or -1 with @p error */
int pcs_overrides_apply(struct pcs_document *document, struct pcs_node *root,
                        struct pcs_override *list, struct pcs_error *error);

static inline bool pcs_override_holds(const struct pcs_override *override)
{
    return !override->is_left_out && !override->erased_by;
}

/** @return the part of @p path below @p outer; NULL unless it lies strictly inside */
const char *pcs_path_below(const char *path, const char *outer);

/** @return whether @p path is @p outer or lies inside it */
bool pcs_path_is_within(const char *path, const char *outer);

/** As pcs_node_at(), but a number in the path selects an item of a list. */
const struct pcs_node *pcs_node_below(const struct pcs_node *node, const char *path);

/** @return whether an applied override around @p path states that key or an alternative to it */
bool pcs_override_states(const struct pcs_override *outer, const char *path);

#endif
