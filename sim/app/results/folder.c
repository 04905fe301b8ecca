#define _GNU_SOURCE /* asprintf, nftw, renameat2 */
#include "sim/app/results/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

static enum pcs_status fail(struct pcs_error *error, const char *what, const char *path)
{
    pcs_error_set(error, "cannot %s %s: %s", what, path, strerror(errno));
    return PCS_FAILED;
}

static char *join(const char *folder, const char *name)
{
    char *path = NULL;
    return asprintf(&path, "%s/%s", folder, name) < 0 ? NULL : path;
}

FILE *pcs_file_in(const char *folder, const char *name, const char *mode)
{
    char *path = join(folder, name);
    FILE *file = path ? fopen(path, mode) : NULL;
    free(path);
    return file;
}

char *pcs_temporary_folder(struct pcs_error *error)
{
    const char *parent = getenv("TMPDIR");
    char *path = join(parent && *parent ? parent : "/tmp", "pcollsim-XXXXXX");
    if (path && mkdtemp(path))
        return path;
    fail(error, "make", path ? path : "a temporary folder");
    free(path);
    return NULL;
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *walk)
{
    (void)status;
    (void)type;
    if (walk->level > 0)
        remove(path); /* what cannot be removed is left */
    return 0;
}

int pcs_folder_remove(const char *path)
{
    nftw(path, remove_entry, 1, FTW_DEPTH | FTW_PHYS);
    return rmdir(path);
}

/* ---- what is there ----------------------------------------------------------------------------
 */

static bool has_manifest(const char *path)
{
    char *manifest = join(path, PCS_MANIFEST);
    const bool has = manifest && access(manifest, F_OK) == 0;
    free(manifest);
    return has;
}

/* There is no place for such a folder. */
static enum pcs_status refuse(const char *target, struct pcs_error *error)
{
    fail(error, "make", target);
    return PCS_BAD_INPUT;
}

/* Nothing may have that name, or something that may be replaced. */
static enum pcs_status look_at_target(struct pcs_folder *folder, bool force,
                                      struct pcs_error *error)
{
    const char *target = folder->target;
    struct stat status;
    folder->replaces = false;
    if (lstat(target, &status) < 0)
        return errno == ENOENT ? PCS_OK : refuse(target, error);
    if (force && rmdir(target) == 0) /* it was empty */
        return PCS_OK;
    folder->replaces = force && S_ISDIR(status.st_mode) && has_manifest(target);
    if (folder->replaces)
        return PCS_OK;
    pcs_error_set(error,
                  force ? "%s is not a result folder, it has no " PCS_MANIFEST
                          "; it is not replaced"
                        : "%s exists already; `pcollsim` with --force replaces a result folder",
                  target);
    return PCS_BAD_INPUT;
}

/* ---- the temporary folder ---------------------------------------------------------------------
 */

/* @return whether the open folder still has this name */
static bool has_name(int fd, const char *path)
{
    struct stat opened, named;
    return fstat(fd, &opened) == 0 && lstat(path, &named) == 0 && opened.st_dev == named.st_dev &&
           opened.st_ino == named.st_ino;
}

static void leave_temporary(struct pcs_folder *folder)
{
    close(folder->lock);
    folder->lock = -1;
}

/*
 * Its name is the same for all, so only one process at a time makes the folder. Its lock ends with
 * its process: what is there without one has been left by a killed process, and is removed.
 */
static enum pcs_status take_temporary(struct pcs_folder *folder, struct pcs_error *error)
{
    const char *path = folder->temporary;
    for (;;) {
        const bool is_new = mkdir(path, 0777) == 0;
        if (!is_new && errno != EEXIST)
            return refuse(folder->target, error);
        folder->lock = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        if (folder->lock < 0 && errno == ENOENT)
            continue; /* the process that had it has just ended */
        if (folder->lock < 0)
            return fail(error, "open", path);
        if (flock(folder->lock, LOCK_EX | LOCK_NB) < 0) {
            if (errno == EWOULDBLOCK)
                pcs_error_set(error, "another process is making %s", folder->target);
            else
                fail(error, "lock", path);
            leave_temporary(folder);
            return PCS_BAD_INPUT;
        }
        const bool is_there = has_name(folder->lock, path);
        if (is_there && is_new)
            return PCS_OK;
        if (is_there && pcs_folder_remove(path) < 0)
            return fail(error, "remove", path);
        leave_temporary(folder);
    }
}

enum pcs_status pcs_folder_open(struct pcs_folder *folder, const char *target, bool force,
                                struct pcs_error *error)
{
    size_t length = strlen(target);
    while (length > 1 && target[length - 1] == '/')
        length--;
    *folder = (struct pcs_folder){.target = strndup(target, length), .lock = -1};
    if (!folder->target || asprintf(&folder->temporary, "%s.tmp-run", folder->target) < 0)
        folder->temporary = NULL;
    folder->path = folder->temporary ? join(folder->temporary, "result") : NULL;
    enum pcs_status status = PCS_BAD_INPUT;
    if (!folder->path)
        status = fail(error, "make", target);
    else if (length == 0)
        pcs_error_set(error, "the output folder has an empty name");
    else
        status = look_at_target(folder, force, error);
    if (status == PCS_OK)
        status = take_temporary(folder, error);
    if (status == PCS_OK) /* another process may just have made it */
        status = look_at_target(folder, force, error);
    if (status == PCS_OK && mkdir(folder->path, 0777) < 0)
        status = fail(error, "make", folder->path);
    if (status != PCS_OK)
        pcs_folder_close(folder);
    return status;
}

void pcs_folder_close(struct pcs_folder *folder)
{
    if (folder->path && folder->lock >= 0) {
        rmdir(folder->path);                  /* where no file can be opened it is empty */
        pcs_folder_remove(folder->temporary); /* with the folder that was replaced */
        close(folder->lock);
    }
    free(folder->path);
    free(folder->target);
    free(folder->temporary);
    *folder = (struct pcs_folder){.target = NULL};
}

/* ---- the end ----------------------------------------------------------------------------------
 */

/* Have the files on the disk before their folder's name: a power failure leaves all or nothing. */
static int sync_files(const char *path)
{
    DIR *folder = opendir(path);
    int rc = folder ? 0 : -1;
    for (struct dirent *entry; rc == 0 && (entry = readdir(folder));) {
        if (strcmp(entry->d_name, "..") == 0)
            continue;
        const int fd = openat(dirfd(folder), entry->d_name, O_RDONLY | O_CLOEXEC);
        rc = fd < 0 || (fsync(fd) < 0 && errno != EINVAL) ? -1 : 0;
        if (fd >= 0)
            close(fd);
    }
    if (folder)
        closedir(folder);
    return rc;
}

static int give_name(const struct pcs_folder *folder)
{
    if (!folder->replaces)
        return rename(folder->path, folder->target);
    if (renameat2(AT_FDCWD, folder->path, AT_FDCWD, folder->target, RENAME_EXCHANGE) == 0)
        return 0;
    /* Not every file system can exchange names. */
    if (renameat(AT_FDCWD, folder->target, folder->lock, "replaced") < 0)
        return -1;
    if (rename(folder->path, folder->target) == 0)
        return 0;
    const int reason = errno;
    renameat(folder->lock, "replaced", AT_FDCWD, folder->target);
    errno = reason;
    return -1;
}

int pcs_folder_publish(struct pcs_folder *folder, struct pcs_error *error)
{
    if (sync_files(folder->path) == 0 && give_name(folder) == 0)
        return 0;
    fail(error, folder->replaces ? "replace" : "make", folder->target);
    return -1;
}
