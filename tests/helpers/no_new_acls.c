/*
 * For LD_PRELOAD: a disk that has no room for another ACL.
 */
#include <errno.h>
#include <sys/xattr.h>

[[gnu::visibility("default")]] int setxattr(const char *, const char *, const void *, size_t, int)
{
    errno = ENOSPC;
    return -1;
}
