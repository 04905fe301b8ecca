/*
 * A library for LD_PRELOAD. Whenever a file with the name in PCS_STALE is opened for reading, the
 * first attempt fails as on NFS after another host has replaced the file.
 */
#define _GNU_SOURCE /* RTLD_NEXT, fopencookie */
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

/* The file PCS_STALE_LOG grows by a byte for each attempt. */
static bool is_stale(const char *path)
{
    const char *slash = strrchr(path, '/'), *name = getenv("PCS_STALE");

    if (!name || strcmp(slash ? slash + 1 : path, name) != 0)
        return false;
    const int log = (int)syscall(SYS_openat, AT_FDCWD, getenv("PCS_STALE_LOG"),
                                 O_WRONLY | O_CREAT | O_APPEND, 0600);
    const bool is_first = write(log, ".", 1) == 1 && lseek(log, 0, SEEK_END) % 2 == 1;
    close(log);
    return is_first;
}

/* NOLINTNEXTLINE(readability-non-const-parameter): fopencookie() prescribes the type. */
static ssize_t fail_to_read(void *, char *, size_t)
{
    errno = ESTALE;
    return -1;
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
__attribute__((visibility("default"))) FILE *fopen(const char *path, const char *mode)
{
    FILE *(*next)(const char *, const char *);

    if (*mode == 'r' && is_stale(path))
        return fopencookie(NULL, "r", (cookie_io_functions_t){.read = fail_to_read});
    *(void **)&next = dlsym(RTLD_NEXT, "fopen");
    return next(path, mode);
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
__attribute__((visibility("default"))) int open(const char *path, int flags, ...)
{
    va_list arguments;

    va_start(arguments, flags);
    const int mode = flags & O_CREAT ? va_arg(arguments, int) : 0;
    va_end(arguments);
    if ((flags & O_ACCMODE) != O_RDONLY || !is_stale(path))
        return (int)syscall(SYS_openat, AT_FDCWD, path, flags, mode);
    errno = ESTALE;
    return -1;
}
