/*
 * Output under a temporary name in the same folder, renamed when it is complete. What is no regular
 * file, such as a pipe or a device, is written to as it is: a rename would replace it.
 */
#include "sim/base/system/output_file.h"

#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/system/path.h"

static bool is_special(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && !S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode);
}

static enum pcs_status cannot_write(const char *path, enum pcs_status status,
                                    struct pcs_error *error)
{
    /* ENOTTY only remains from stdio's test for a terminal. */
    pcs_error_set(error, "cannot write %s: %s", path,
                  strerror(errno && errno != ENOTTY ? errno : ENOMEM));
    return status;
}

enum pcs_status pcs_output_stream_write(FILE *out, const char *name, pcs_print_function *print,
                                        const void *context, struct pcs_error *error)
{
    errno = 0;
    const int rc = print(context, out);

    if (rc == 0 && !ferror(out) && fflush(out) == 0)
        return PCS_OK;
    return rc == -2 ? PCS_FAILED : cannot_write(name, PCS_FAILED, error);
}

enum pcs_status pcs_output_file_write(const char *path, pcs_print_function *print,
                                      const void *context, struct pcs_error *error)
{
    if (pcs_path_make_parents(path, error) < 0)
        return PCS_BAD_INPUT;
    const bool is_file = !is_special(path);
    /* The file behind a symbolic link is replaced, and the link stays. */
    struct pcs_file_path resolved;
    const char *target = is_file && realpath(path, resolved.text) ? resolved.text : path;
    const struct pcs_file_path temporary = pcs_path("%s.tmp-%d", target, (int)getpid());
    FILE *out = fopen(is_file ? temporary.text : path, "we");

    if (!out)
        return cannot_write(path, PCS_BAD_INPUT, error);
    enum pcs_status status = pcs_output_stream_write(out, path, print, context, error);
    /* A loss of power leaves the old file or this one. */
    if (status == PCS_OK && is_file && fsync(fileno(out)) < 0)
        status = cannot_write(path, PCS_FAILED, error);
    if (fclose(out) != 0 && status == PCS_OK)
        status = cannot_write(path, PCS_FAILED, error);
    if (status == PCS_OK && is_file && rename(temporary.text, target) < 0)
        status = cannot_write(path, PCS_FAILED, error);
    if (status != PCS_OK && is_file)
        unlink(temporary.text);
    return status;
}
