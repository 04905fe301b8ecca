/*
 * Rewrites the names of the data files in a sweep for a file in another directory.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_FILE_NAMES_H
#define PCS_SCENARIO_SWEEP_FILE_FILE_NAMES_H

#include "sim/base/yaml/yaml.h"

/**
 * Make the file names below @p root relative to @p directory. A name becomes absolute instead if
 * its file is unlikely to move with the directory. Blocks.
 *
 * @param directory  a canonical path
 */
void pcs_file_names_rebase(struct pcs_document *document, struct pcs_node *root,
                           const char *directory);

#endif
