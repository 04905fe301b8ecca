/*
 * Finds the recordings of vectors that were open together. They lie side by side, and their
 * manifests have the same `launch`.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_LAUNCH_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_LAUNCH_H

#include "sim/base/system/path.h"
#include "sim/base/text/dictionary.h"
#include "sim/base/text/words.h"
#include "workloads/import/recordings/loops.h"

/** Two keys of a manifest; they are empty if it lacks them or cannot be read. */
struct pcs_launch_keys {
    char launch[64], run[32];
};

/** Starts zeroed. It keeps a directory of many recordings from being read once for each of them. */
struct pcs_launch_index {
    char *directory; /**< that was listed last */
    struct pcs_launch_entry {
        char name[NAME_MAX + 1];
        struct pcs_launch_keys keys;
    } *entries;
    int entries_n;
    struct pcs_dictionary listed; /**< the keys of the last list, in its order */
    struct pcs_loops loops;       /**< of that list; zeroed until its reader has found them */
    struct pcs_dictionary joined; /**< the keys of the vectors whose loops have all been read */
    bool has_more_loops;          /**< the vector that was read last also stands for unread loops */
};

struct pcs_launch_keys pcs_launch_keys_read(const char *recording);

/** @return the directory that holds a recording, also if that is named "." or through a link */
struct pcs_file_path pcs_launch_parent(const char *recording);

/** List a recording and those that were open with it, by their names in its parent. */
void pcs_launch_list(struct pcs_launch_index *index, const char *recording,
                     struct pcs_words *names);

/** @return whether a loop of the last list has been read */
bool pcs_launch_has_read(const struct pcs_launch_index *index, int loop);

/** Note that such a loop has been read. @return how many are still unread */
int pcs_launch_mark_read(struct pcs_launch_index *index, int loop);

/** @return whether all loops that use this recording beside others have been read */
bool pcs_launch_is_joined(const struct pcs_launch_index *index, const char *recording);

void pcs_launch_index_fini(struct pcs_launch_index *index);

#endif
