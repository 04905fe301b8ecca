#include "sim/base/system/memory.h"

#include <limits.h>
#include <math.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/base/text/quantity.h"

#define UNLIMITED ((double)INFINITY)

/* A missing file, the word "max" and -1 all mean that there is no limit. */
static double read_limit(const char *group, const char *file, int word)
{
    char text[64];

    pcs_path_read_start(pcs_path("%s/%s", group, file).text, text, sizeof text);
    const double number = strtod(text + (word > 0 ? strcspn(text, " ") : 0), NULL);
    return number > 0 ? number : UNLIMITED;
}

static double read_memory(const char *group)
{
    return fmin(read_limit(group, "memory.max", 0), read_limit(group, "memory.limit_in_bytes", 0));
}

static double read_processors(const char *group)
{
    const double quota =
        fmin(read_limit(group, "cpu.max", 0), read_limit(group, "cpu.cfs_quota_us", 0));
    const double period =
        fmin(read_limit(group, "cpu.max", 1), read_limit(group, "cpu.cfs_period_us", 0));

    return isinf(period) ? UNLIMITED : quota / period;
}

typedef double read_function(const char *group);

/* Slurm limits an ancestor of the process's group, and a container sees its group as the root. */
static double limit_up_to_root(const char *mount, const char *controller, char *group,
                               read_function *read_group)
{
    double limit = UNLIMITED;
    for (char *end = group + strlen(group); end; end = strrchr(group, '/')) {
        *end = '\0';
        limit = fmin(limit, read_group(pcs_path("%s/%s%s", mount, controller, group).text));
    }
    return limit;
}

/* A line is "ID:CONTROLLERS:GROUP". Version 2 lists no controllers. */
static double limit_of_line(char *line, const char *mount, const char *controller,
                            read_function *read_group)
{
    char *controllers = strchr(line, ':');
    char *group = controllers ? strchr(++controllers, ':') : NULL;
    if (!group)
        return UNLIMITED;
    *group++ = '\0';
    group[strcspn(group, "\n")] = '\0';
    if (!*controllers)
        return limit_up_to_root(mount, "", group, read_group);
    if (strstr(pcs_path(",%s,", controllers).text, pcs_path(",%s,", controller).text))
        return limit_up_to_root(mount, controller, group, read_group);
    return UNLIMITED;
}

static double cgroup_limit(const char *membership, const char *mount, const char *controller,
                           read_function *read_group)
{
    char line[PATH_MAX];
    double limit = UNLIMITED;
    FILE *in = fopen(membership, "re");
    if (!in)
        return limit;
    while (fgets(line, sizeof line, in))
        limit = fmin(limit, limit_of_line(line, mount, controller, read_group));
    fclose(in);
    return limit;
}

double pcs_memory_cgroup_limit(const char *membership, const char *mount)
{
    return cgroup_limit(membership, mount, "memory", read_memory);
}

double pcs_processor_cgroup_limit(const char *membership, const char *mount)
{
    return cgroup_limit(membership, mount, "cpu", read_processors);
}

static double resource_limit(int resource)
{
    struct rlimit limit;
    if (getrlimit(resource, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
        return UNLIMITED;
    return (double)limit.rlim_cur;
}

/* @return the bytes that the environment sets; 0 if it sets none, and -1 if they cannot be read */
static double chosen_limit(void)
{
    const char *text = getenv("PCOLLSIM_MEMORY");
    uint64_t bytes = 0;

    return text && *text && pcs_quantity_bytes(text, &bytes) ? -1 : (double)bytes;
}

int pcs_memory_check_environment(struct pcs_error *error)
{
    return chosen_limit() < 0
               ? pcs_error_set(error,
                               "PCOLLSIM_MEMORY cannot be read; expected a size such as 8GiB")
               : 0;
}

struct pcs_memory_limit pcs_memory_available(void)
{
    if (chosen_limit() > 0)
        return (struct pcs_memory_limit){chosen_limit(), "PCOLLSIM_MEMORY", false};

    const double physical = (double)sysconf(_SC_PHYS_PAGES) * (double)sysconf(_SC_PAGESIZE);
    const struct pcs_memory_limit limits[] = {
        {physical > 0 ? physical : UNLIMITED, "physical memory", false},
        {pcs_memory_cgroup_limit("/proc/self/cgroup", "/sys/fs/cgroup"), "cgroup limit", false},
        {resource_limit(RLIMIT_AS), "ulimit -v", true},
        {resource_limit(RLIMIT_DATA), "ulimit -d", true},
    };
    struct pcs_memory_limit tightest = limits[0];
    for (size_t i = 1; i < countof(limits); i++) {
        if (limits[i].bytes < tightest.bytes)
            tightest = limits[i];
    }
    return tightest;
}
