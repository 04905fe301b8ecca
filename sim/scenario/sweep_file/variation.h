/*
 * The options --vary and --repeat. They are written into the tree of a sweep file before it is
 * read, so they mean exactly what that file would.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_VARIATION_H
#define PCS_SCENARIO_SWEEP_FILE_VARIATION_H

#include "sim/base/text/words.h"
#include "sim/base/yaml/yaml.h"

/** The texts are borrowed. */
struct pcs_variation {
    const char *const *vary; /**< "KEY=A,B" */
    int vary_n;
    const char *repeat;    /**< or NULL */
    struct pcs_words *set; /**< the options --set, whose keys are made whole; or NULL */
};

static inline bool pcs_variation_is_given(const struct pcs_variation *variation)
{
    return variation->vary_n > 0 || variation->repeat;
}

/**
 * Apply the options to the tree of a sweep file or of a scenario, which is changed.
 *
 * @return the root of the resulting sweep, or NULL with @p error
 */
struct pcs_node *pcs_variation_apply(const struct pcs_variation *variation,
                                     struct pcs_document *document, struct pcs_node *file,
                                     struct pcs_error *error);

/**
 * Make @p value the entry of a mapping under @p key, which unlike a path may contain dots.
 *
 * @param goes_last  it goes to the end even if it replaces an entry, instead of taking that one's
 *                   position
 */
void pcs_sweep_put_entry(struct pcs_document *document, struct pcs_node *mapping, const char *key,
                         struct pcs_node *value, bool goes_last);

#endif
