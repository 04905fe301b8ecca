/*
 * Output under a temporary name in the same folder, renamed when it is complete. What is no regular
 * file, such as a pipe or a device, is written to as it is: a rename would replace it.
 */
#define _GNU_SOURCE /* asprintf */
#include "sim/text/output_file.h"

#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/cli/command.h"

static bool is_special(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && !S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode);
}

/** Have all of it out, also on the disk: a loss of power leaves the old file or this one. */
static int finish(FILE *out, bool is_file)
{
    return !ferror(out) && fflush(out) == 0 && (!is_file || fsync(fileno(out)) == 0) ? 0 : -1;
}

int pcs_output_file_write(const char *command, const char *path,
                          int (*print)(const void *context, FILE *out), const void *context)
{
    const bool is_stdout = strcmp(path, "-") == 0;
    const bool is_file = !is_stdout && !is_special(path);
    /* The file behind a symbolic link is replaced, and the link stays. */
    char *resolved = is_file ? realpath(path, NULL) : NULL;
    const char *target = resolved ? resolved : path;
    char *name = NULL;
    FILE *out = NULL;
    int rc = -1;

    errno = 0;
    if (is_stdout)
        out = stdout;
    else if (asprintf(&name, is_file ? "%s.tmp-%d" : "%s", target, (int)getpid()) >= 0)
        out = fopen(name, "we");
    const bool is_open = out;
    if (out && (rc = print(context, out)) == 0)
        rc = finish(out, is_file);
    int error = errno;
    if (out && !is_stdout && fclose(out) != 0 && rc == 0) {
        rc = -1;
        error = errno;
    }
    if (is_file && rc == 0 && (rc = rename(name, target)) < 0)
        error = errno;
    if (is_file && rc < 0 && out)
        unlink(name);
    free(name);
    free(resolved);
    if (rc == -1)
        fprintf(stderr, "pcollsim %s: cannot write %s: %s\n", command, path,
                strerror(error ? error : ENOMEM));
    return rc == 0 ? PCS_EXIT_GOOD : is_open ? PCS_EXIT_FAILED : PCS_EXIT_BAD;
}
