/*
 * One file; each lock is on a byte of its own. The file's text says into what the parts at work cut
 * which sweep: who comes first writes it, and all share the lock on it.
 */
#include "sim/sweep/lock.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <unistd.h>

#include "sim/base/system/output_file.h"
#include "sim/run/store/file_lock.h"

enum { TEXT, RESULTS, SUBMISSION }; /* bytes; those of parts 1 to N follow */

/** @return whether those at work, if any, do parts of the same */
static bool join(int fd, bool is_first, const struct pcs_plan *plan, int parts)
{
    char text[64], there[64] = "";
    const int length =
        snprintf(text, sizeof text, "%d parts of %016" PRIx64 "\n", parts, plan->hash);

    if (is_first && (ftruncate(fd, 0) < 0 || pwrite(fd, text, (size_t)length, 0) != length))
        return false;
    /* Waits for no longer than somebody writes the text. */
    if (pcs_file_lock(fd, TEXT, PCS_LOCK_WAIT_SHARED) != PCS_LOCK_HELD ||
        pread(fd, there, sizeof there - 1, 0) < 0)
        return false;
    errno = EAGAIN;
    return is_first || strcmp(text, there) == 0;
}

static enum pcs_status tell(const char *folder, const char *what, struct pcs_error *error)
{
    if (what && (errno == EAGAIN || errno == EACCES))
        return PCS_FAIL(error, "%s is at work in %s; expected it to end first", what, folder);
    return PCS_FAIL_SYSTEM(error, "cannot lock %s/lock", folder);
}

enum pcs_status pcs_sweep_lock_open(struct pcs_sweep_lock *lock, const char *folder,
                                    struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/lock", folder);
    /* Another part may be rewriting the file, so it can be empty. */
    const enum pcs_status status = pcs_output_file_check(
        path.text, "^($|[0-9]+ parts of |process [0-9]+ on )", NULL, 0, error);

    if (status != PCS_OK)
        return status;
    *lock = (struct pcs_sweep_lock){.folder = folder,
                                    .fd = open(path.text, O_RDWR | O_CREAT | O_CLOEXEC, 0666)};
    return lock->fd < 0 ? tell(folder, NULL, error) : PCS_OK;
}

enum pcs_status pcs_sweep_lock_part(struct pcs_sweep_lock *lock, const struct pcs_plan *plan,
                                    struct pcs_sweep_part part, const struct pcs_notices *notices,
                                    struct pcs_error *error)
{
    const enum pcs_lock_result first = pcs_file_lock(lock->fd, TEXT, PCS_LOCK_TRY);

    lock->is_reliable =
        first != PCS_LOCK_UNSUPPORTED && !pcs_file_lock_is_local(lock->fd, PCS_MOUNT_TABLE);
    if (!lock->is_reliable) {
        pcs_notify(
            notices,
            "warning: the file system of %s has no shared locks; a part that is "
            "started twice does its runs twice, and another sweep in this folder is not detected",
            lock->folder);
        return PCS_OK;
    }
    if (!join(lock->fd, first == PCS_LOCK_HELD, plan, part.n))
        return tell(lock->folder, "another sweep", error);
    if (pcs_file_lock(lock->fd, SUBMISSION + part.i, PCS_LOCK_TRY) != PCS_LOCK_HELD)
        return tell(lock->folder, part.n > 1 ? "the same part" : "the same sweep", error);
    return PCS_OK;
}

/* Without locks two parts may collect at once. Each then renames a complete table into place. */
void pcs_sweep_lock_results(const struct pcs_sweep_lock *lock)
{
    pcs_file_lock(lock->fd, RESULTS, PCS_LOCK_WAIT);
}

void pcs_sweep_unlock_results(const struct pcs_sweep_lock *lock)
{
    pcs_file_unlock(lock->fd, RESULTS);
}

void pcs_sweep_lock_submission(const struct pcs_sweep_lock *lock)
{
    pcs_file_lock(lock->fd, SUBMISSION, PCS_LOCK_WAIT);
}
