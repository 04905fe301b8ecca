/*
 * For LD_PRELOAD: sysconf() reports pages of PCS_TEST_PAGE bytes. Some ARM systems have large ones.
 */
#define _GNU_SOURCE /* RTLD_NEXT */
#include <dlfcn.h>
#include <stdlib.h>
#include <unistd.h>

__attribute__((visibility("default"))) long sysconf(int name)
{
    long (*original)(int) = (long (*)(int))dlsym(RTLD_NEXT, "sysconf");
    const char *bytes = getenv("PCS_TEST_PAGE");

    return name == _SC_PAGESIZE && bytes ? strtol(bytes, NULL, 10) : original(name);
}
