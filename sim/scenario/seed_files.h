/*
 * Data files whose names contain {seed}. A loaded scenario holds the file of its own seed, but its
 * printed form keeps the mark, so that the runs of all seeds remain one setting.
 */
#ifndef PCS_SCENARIO_SEED_FILES_H
#define PCS_SCENARIO_SEED_FILES_H

#include <stdint.h>
#include <stdio.h>

#include "sim/base/text/words.h"
#include "sim/base/yaml/yaml.h"

/** Zero-initialised, it holds no file. */
struct pcs_seed_files {
    uint64_t seed;
    struct pcs_words names; /**< in pairs, as printed: the path of a file, and that with the mark */
};

/** @return the seed that the tree of a scenario states, before its keys are read */
uint64_t pcs_seed_files_stated_seed(const struct pcs_node *root);

/** Replace the mark in all file names of a tree by the seed of @p files. Blocks. */
void pcs_seed_files_expand(struct pcs_seed_files *files, struct pcs_document *document,
                           struct pcs_node *root);

static inline bool pcs_seed_files_exist(const struct pcs_seed_files *files)
{
    return files->names.items_n > 0;
}

/** Write the printed form @p text of a scenario, with the marks back in the names. */
void pcs_seed_files_print(const struct pcs_seed_files *files, const char *text, FILE *out);

#endif
