/*
 * The copy of an input file in a sweep folder. sim/sweep/README.md specifies its record.
 */
#ifndef PCS_SCENARIO_INPUT_COPY_H
#define PCS_SCENARIO_INPUT_COPY_H

#include "sim/base/system/path.h"
#include "sim/scenario/data_digest.h"

/** A record has the digest, the copy's name in the directory of that digest, and the original. */
#define PCS_INPUT_RECORD "%s\n%s\n%s\n"
#define PCS_INPUT_COPY_PATH "%s/inputs/%s/%s"
#define PCS_POLICY_INPUT "--policy"

/** The digest of a platform covers its profiles, that of a policy its modules. */
struct pcs_input {
    enum pcs_input_kind { PCS_INPUT_DATA, PCS_INPUT_PLATFORM, PCS_INPUT_POLICY } kind;
    const char *path;
    struct pcs_data_cache *cache;
};

struct pcs_input_copy {
    struct pcs_file_hash digest;
    struct pcs_file_path path, original; /**< The latter is as a scenario prints it. */
};

/** @param name  of the input, as the folder's sweep file has it */
struct pcs_file_path pcs_input_record_path(const char *folder, const char *name);

/** Read the record of an input. Blocks. @return whether it has a copy */
bool pcs_input_copy_find(const char *folder, const char *name, struct pcs_input_copy *copy);

/** Hash the contents of an input with the path of its original. Blocks. */
struct pcs_file_hash pcs_input_digest(struct pcs_input input, const char *original);

static inline bool pcs_input_matches(struct pcs_input input, const struct pcs_input_copy *copy)
{
    return strcmp(pcs_input_digest(input, copy->original.text).text, copy->digest.text) == 0;
}

#endif
