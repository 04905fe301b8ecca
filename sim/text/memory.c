#include "sim/text/memory.h"

#include <limits.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#define UNLIMITED ((double)INFINITY)

static double least(double a, double b)
{
    return a < b ? a : b;
}

/* A missing file and the word "max" both mean that there is no limit. */
static double read_limit(const char *path)
{
    char text[32];
    FILE *in = fopen(path, "re");
    if (!in)
        return UNLIMITED;
    const double bytes = fgets(text, sizeof text, in) ? (double)strtoull(text, NULL, 10) : 0;
    fclose(in);
    return bytes > 0 ? bytes : UNLIMITED;
}

/* Slurm limits an ancestor of the process's group, and a container sees its group as the root. */
static double limit_up_to_root(const char *mount, const char *controller, char *group,
                               const char *file)
{
    double bytes = UNLIMITED;
    for (char *end = group + strlen(group); end; end = strrchr(group, '/')) {
        char path[PATH_MAX];
        *end = '\0';
        if (snprintf(path, sizeof path, "%s/%s%s/%s", mount, controller, group, file) < PATH_MAX)
            bytes = least(bytes, read_limit(path));
    }
    return bytes;
}

/* A line is "ID:CONTROLLERS:GROUP". Version 2 lists no controllers. */
static double limit_of_line(char *line, const char *mount)
{
    char *controllers = strchr(line, ':');
    char *group = controllers ? strchr(++controllers, ':') : NULL;
    if (!group)
        return UNLIMITED;
    *group++ = '\0';
    group[strcspn(group, "\n")] = '\0';
    if (!*controllers)
        return limit_up_to_root(mount, "", group, "memory.max");
    if (strstr(controllers, "memory"))
        return limit_up_to_root(mount, "memory", group, "memory.limit_in_bytes");
    return UNLIMITED;
}

double pcs_memory_cgroup_limit(const char *membership, const char *mount)
{
    char line[PATH_MAX];
    double bytes = UNLIMITED;
    FILE *in = fopen(membership, "re");
    if (!in)
        return bytes;
    while (fgets(line, sizeof line, in))
        bytes = least(bytes, limit_of_line(line, mount));
    fclose(in);
    return bytes;
}

static double resource_limit(int resource)
{
    struct rlimit limit;
    if (getrlimit(resource, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
        return UNLIMITED;
    return (double)limit.rlim_cur;
}

struct pcs_memory_limit pcs_memory_available(void)
{
    const double physical = (double)sysconf(_SC_PHYS_PAGES) * (double)sysconf(_SC_PAGESIZE);
    const struct pcs_memory_limit limits[] = {
        {physical > 0 ? physical : UNLIMITED, "physical memory"},
        {pcs_memory_cgroup_limit("/proc/self/cgroup", "/sys/fs/cgroup"), "cgroup limit"},
        {resource_limit(RLIMIT_AS), "ulimit -v"},
        {resource_limit(RLIMIT_DATA), "ulimit -d"},
    };
    struct pcs_memory_limit tightest = limits[0];
    for (size_t i = 1; i < sizeof limits / sizeof *limits; i++) {
        if (limits[i].bytes < tightest.bytes)
            tightest = limits[i];
    }
    return tightest;
}
