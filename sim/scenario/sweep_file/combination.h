/*
 * Loads a scenario with its overrides, and finds what became of each setting.
 *
 * An override that does not apply leaves no trace. If it has displaced other keys, or only the
 * checks of the whole scenario find it, the scenario is therefore loaded again without it.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_COMBINATION_H
#define PCS_SCENARIO_SWEEP_FILE_COMBINATION_H

#include "sim/scenario/sweep_file/overrides.h"

enum pcs_loss_cause {
    PCS_LOST_BY_KIND,  /**< it applies to other kinds or rules */
    PCS_LOST_BY_OTHER, /**< it does not apply for another reason, or was erased */
    PCS_LOST_TO_AXIS,  /**< an axis has the same key, so the setting is only its value for `~` */
    PCS_LOST_QUIETLY,  /**< format 2 withholds it from a kind that has no use for it */
};

/** A setting that had no effect. */
struct pcs_loss {
    const char *path;
    enum pcs_loss_cause cause;
    int axis;            /**< that does not apply, or -1 */
    const char *message; /**< a notice; for such an axis, its refusal */
    const char *loser;   /**< as in struct pcs_unused_key */
    enum pcs_unused_reason reason;
    const char *refusal; /**< of a conflict, which stands unless some run takes the setting */
    struct pcs_loss *next;
};

/** Everything lives in the document. */
struct pcs_combination {
    struct pcs_document document;
    const struct pcs_node *base;
    struct pcs_load_context context;
    struct pcs_override *overrides;
    bool is_of_sweep; /**< otherwise an option that does not apply is refused */
    uint64_t kinds;   /**< of the sweep, as in owned_keys.h */

    struct pcs_node *tree; /**< with the overrides that hold */
    struct pcs_loss *losses;
};

/** Set `tree`, without loading it. Blocks. @return 0, or -1 with @p error */
int pcs_combination_build(struct pcs_combination *combination, struct pcs_error *error);

/** Set `tree` and `losses`. @return as pcs_scenario_load_tree() */
int pcs_combination_load(struct pcs_combination *combination, struct pcs_scenario *scenario,
                         struct pcs_error *error);

#endif
