/*
 * For LD_PRELOAD: another part of a sweep finishes just when stat() examines FILE. Then
 * FILE.appears takes its place before the call, and FILE.vanishes has it removed after the call.
 */
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

__attribute__((visibility("default"))) int stat(const char *path, struct stat *status)
{
    char marker[2 * PATH_MAX];

    snprintf(marker, sizeof marker, "%s.appears", path);
    rename(marker, path);
    const int rc = fstatat(AT_FDCWD, path, status, 0);
    snprintf(marker, sizeof marker, "%s.vanishes", path);
    if (rc == 0 && unlink(marker) == 0)
        unlink(path);
    return rc;
}
