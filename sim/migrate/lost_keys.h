/*
 * Up to release 1.6.0, a run of plain smpirun on another platform file stored its scenario without
 * the slow hosts, the scale and ranks_per_node, although its ranks used them. From 1.5.0 on, the
 * manifest's record of the stated keys has them. Reports and reruns both put them back.
 */
#ifndef PCS_MIGRATE_LOST_KEYS_H
#define PCS_MIGRATE_LOST_KEYS_H

#include "sim/base/yaml/yaml_keys.h"

/**
 * Read what the author of a run stated, if its stored scenario can have lost keys.
 *
 * @param stored  the tree of the folder's scenario.yaml
 * @return a scenario's tree, or NULL if there is nothing to restore
 */
struct pcs_node *pcs_lost_keys_find(struct pcs_document *document,
                                    const struct pcs_yaml_keys *manifest,
                                    const struct pcs_node *stored);

/** Add to @p stored those of the keys that had an effect, as a run would store them today.
 *  @return 0, or -1 with @p error */
int pcs_lost_keys_restore(struct pcs_document *document, const struct pcs_node *stated,
                          struct pcs_node *stored, struct pcs_error *error);

#endif
