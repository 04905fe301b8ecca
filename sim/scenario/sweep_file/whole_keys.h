/*
 * The endings of keys in a sweep and its options are replaced by whole keys before anything else
 * reads them. Columns and stored files thus never depend on which endings are unique.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_WHOLE_KEYS_H
#define PCS_SCENARIO_SWEEP_FILE_WHOLE_KEYS_H

#include "sim/base/text/words.h"
#include "sim/scenario/sweep_file/sweep.h"

/**
 * @param sweep    has its `base`, and its `root` unless it is only a scenario
 * @param options  texts "KEY=VALUE", which are replaced; or NULL
 * @return 0, or -1 with @p error
 */
int pcs_sweep_complete_keys(struct pcs_sweep *sweep, struct pcs_words *options,
                            struct pcs_error *error);

#endif
