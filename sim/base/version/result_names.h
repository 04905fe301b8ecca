/*
 * The files of a result folder, for everything that writes, reads or replaces one.
 */
#ifndef PCS_VERSION_RESULT_NAMES_H
#define PCS_VERSION_RESULT_NAMES_H

#include "sim/base/system/path.h"

#define PCS_MANIFEST_YAML "manifest.yaml"
#define PCS_SCENARIO_YAML "scenario.yaml"
#define PCS_SUMMARY_CSV "summary.csv"
#define PCS_STEPS_CSV "steps.csv"
#define PCS_ROUNDS_CSV "rounds.csv"
#define PCS_MODEL_SYNCS_CSV "model_syncs.csv"
#define PCS_SPARSE_CSV "sparse.csv"
#define PCS_TRAINING_CSV "training.csv"
#define PCS_MESSAGES_CSV "messages.csv"
#define PCS_LINKS_CSV "links.csv"
#define PCS_BREAKDOWN_CSV "breakdown.csv"
#define PCS_DECISIONS_CSV "decisions.csv"
#define PCS_PLATFORM_XML "platform.xml"
#define PCS_HOSTS_TXT "hosts.txt"

/** The file by which a sweep folder stores its sweep. */
#define PCS_SWEEP_YAML "sweep.yaml"

/** Users may compress the files with gzip, which appends this to their names. */
#define PCS_RESULT_COMPRESSED ".gz"

/** Room for a slash and the longest name, compressed. */
#define PCS_RESULT_NAME_BYTES sizeof(PCS_MODEL_SYNCS_CSV PCS_RESULT_COMPRESSED)

struct pcs_result_file {
    const char *name;      /**< NULL ends the table */
    const char *signature; /**< stands near the start of the file in all releases */
};

/** Every name that belongs to a run, plain and compressed. */
extern const struct pcs_result_file pcs_result_files[];

/** @return the path from which to read a file: its compressed form if it exists */
struct pcs_file_path pcs_result_file_path(const char *folder, const char *name);

/** @return whether @p folder holds a file, plain or compressed */
bool pcs_result_has_file(const char *folder, const char *name);

/** Write the SHA-256 of a file's text as 64 digits, or "" if it is unreadable. Blocks. */
void pcs_result_file_hash(const char *folder, const char *name, char *hash);

/** A column that a stored results.csv can have: the digest of the values that each run read. */
#define PCS_DIGEST_COLUMN "data_digest"

#endif
