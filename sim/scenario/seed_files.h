/*
 * Data files that a scenario reads under another name than it prints. It holds the file of its own
 * seed but prints {seed}, so that all seeds remain one setting. For a missing file, it holds the
 * copy in its sweep folder but prints the original, so that its run id stays.
 */
#ifndef PCS_SCENARIO_SEED_FILES_H
#define PCS_SCENARIO_SEED_FILES_H

#include <stdint.h>
#include <stdio.h>

#include "sim/base/text/words.h"
#include "sim/base/yaml/yaml.h"
#include "sim/scenario/data_cache.h"

/** Zero-initialised, it holds no file. */
struct pcs_seed_files {
    uint64_t seed;
    struct pcs_words names; /**< in pairs, quoted: the path of a file, and what is printed for it */
    /** Six lines for each named file: its enum pcs_input_kind, the directory that its name starts
     *  from, that name, the numbers for its marks, the printed path, and the path that is read. */
    struct pcs_words inputs;
    bool has_marks, has_copies;
};

/** @return the seed that the tree of a scenario states, before its keys are read */
uint64_t pcs_seed_files_stated_seed(const struct pcs_node *root);

/** Put the seed of @p files and the copies into the file names of a tree. Blocks.
 *  @return 0, or -1 with @p error if a copy is needed but not intact */
int pcs_seed_files_expand(struct pcs_seed_files *files, struct pcs_document *document,
                          struct pcs_node *root, struct pcs_data_cache *cache,
                          struct pcs_error *error);
void pcs_seed_files_fini(struct pcs_seed_files *files);

static inline bool pcs_seed_files_exist(const struct pcs_seed_files *files)
{
    return files->has_marks;
}

/** Write the printed form @p text of a scenario, with the marks and the originals. */
void pcs_seed_files_print(const struct pcs_seed_files *files, const char *text, FILE *out);

#endif
