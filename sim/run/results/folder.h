/*
 * Folders that are made: those that appear, or are replaced, in one instant when all is in them,
 * and those to work in.
 */
#ifndef PCS_RUN_FOLDER_H
#define PCS_RUN_FOLDER_H

#include <stdbool.h>
#include <stdio.h>

#include "sim/base/system/path.h"
#include "sim/base/text/error.h"
#include "sim/run/store/result_files.h"

struct pcs_folder {
    char *path;       /**< to write to: what becomes the folder */
    char *target;     /**< its name then */
    char *temporary;  /**< beside it: holds the lock file, and the work directory of each run */
    char *work;       /**< this run's own directory in there */
    int lock;         /**< the lock file; -1: there is none */
    bool was_empty;   /**< an empty folder had that name at the start */
    bool replaces;    /**< there is a folder of that name, with files */
    bool is_unlocked; /**< the file system has no lock that all hosts see */
    bool skips_sync;  /**< the caller may set this if a power failure can lose nothing of value */
};

/** What to tell the user about a folder that is unlocked; takes its name. */
#define PCS_FOLDER_UNLOCKED_WARNING                                                                \
    "warning: the file system of %s has no shared locks; do not start another run with this "      \
    "output folder at the same time"

/**
 * Begin a folder, and create the missing directories above it. One process at a time makes a folder
 * of that name. A link is followed. An empty folder may be in the way: it stays until the end, and
 * passes on its permissions.
 *
 * @param force  so may one with a manifest; files that the user added to it are kept
 * @param error  filled unless it returns PCS_OK
 */
enum pcs_status pcs_folder_open(struct pcs_folder *folder, const char *target, bool force,
                                struct pcs_error *error);

/** @return the canonical path that the folder will have; "" with errno on failure */
struct pcs_file_path pcs_folder_final_path(const struct pcs_folder *folder);

/** @return where the file that will have the canonical @p path can be read before the folder is
 *          published; for a file outside the folder, that is @p path */
struct pcs_file_path pcs_folder_locate(const struct pcs_folder *folder, const char *path);

/** Give it its name. @return 0; -1 with @p error filled */
int pcs_folder_publish(struct pcs_folder *folder, struct pcs_error *error);

/** Release everything, and what has no name yet. One of zeros stays so. */
void pcs_folder_close(struct pcs_folder *folder);

/** fopen() of a file in @p folder. */
FILE *pcs_file_in(const char *folder, const char *name, const char *mode);

/** @return an empty folder in $TMPDIR, or in /tmp, to free() and to remove; NULL with @p error */
char *pcs_temporary_folder(struct pcs_error *error);

/** Remove a folder with all that is in it, as much as can be. @return 0, or -1 with errno */
int pcs_folder_remove(const char *path);

#endif
