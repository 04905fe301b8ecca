/*
 * For LD_PRELOAD: a file system on which locks fail, or, with PCS_TEST_LOCKS=local, one on which
 * every process gets every lock, as on different hosts. PCS_TEST_MOUNTS replaces the mount table.
 */
#define _GNU_SOURCE /* F_OFD_SETLK, fopen64, renameat2 */
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#define EXPORTED __attribute__((visibility("default")))

EXPORTED int fcntl(int fd, int command, ...)
{
    va_list arguments;

    va_start(arguments, command);
    const long argument = va_arg(arguments, long);
    va_end(arguments);
    if (command != F_OFD_SETLK && command != F_OFD_SETLKW)
        return (int)syscall(SYS_fcntl, fd, command, argument);
    const char *mode = getenv("PCS_TEST_LOCKS");
    errno = ENOSYS;
    return mode && strcmp(mode, "local") == 0 ? 0 : -1;
}

/* Shared file systems cannot exchange two names either. */
EXPORTED int renameat2(int from_fd, const char *from, int to_fd, const char *to, unsigned flags)
{
    errno = EINVAL;
    return flags ? -1 : renameat(from_fd, from, to_fd, to);
}

EXPORTED FILE *fopen(const char *path, const char *mode)
{
    const char *mounts = getenv("PCS_TEST_MOUNTS");

    return fopen64(mounts && strcmp(path, "/proc/self/mountinfo") == 0 ? mounts : path, mode);
}
