/*
 * Which keys the user stated. The canonical form does not tell a choice from a default, so the
 * manifest of a result keeps a record of them.
 */
#ifndef PCS_SCENARIO_STATED_H
#define PCS_SCENARIO_STATED_H

#include "sim/scenario/load.h"

/**
 * Set `stated` of a loaded scenario, and warn if written-out defaults may defeat an override.
 *
 * @param given   its tree before it was loaded
 * @param loaded  the tree afterwards, which lacks the keys that were left out
 */
void pcs_stated_record(struct pcs_scenario *scenario, const struct pcs_node *given,
                       const struct pcs_node *loaded, const struct pcs_load_context *context);

/** Say so if the refused key is a written-out default that has not followed an override. */
void pcs_stated_explain_refusal(const struct pcs_node *given,
                                const struct pcs_load_context *context, struct pcs_error *error);

/** @return whether the user chose the value of the key @p path */
bool pcs_scenario_states(const struct pcs_scenario *scenario, const char *path);

/**
 * Build the tree that a record describes.
 *
 * @param file       the stored scenario, which has the values to which the record refers
 * @param relocated  the same with the paths at which its data files are now
 * @return NULL with @p error if the record is damaged
 */
struct pcs_node *pcs_stated_restore(struct pcs_document *document, const char *record,
                                    const struct pcs_node *file, const struct pcs_node *relocated,
                                    struct pcs_error *error);

/** @return whether a delay model reads a file */
bool pcs_model_names_file(const struct pcs_node *model);

#endif
