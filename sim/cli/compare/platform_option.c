#include "sim/cli/compare/platform_option.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/network/cluster_file.h"
#include "sim/scenario/network/cluster_name.h"

static int read_benchmark(const char *path, struct pcs_benchmark_job job,
                          struct pcs_platform_option *option, struct pcs_error *error)
{
    if (pcs_benchmark_load(path, job, &option->benchmark, &option->fit, error) < 0)
        return -1;
    option->name = pcs_text_copy(path);
    option->yaml = pcs_text_copy(option->fit.platform);
    return 0;
}

static int read_name(const char *text, struct pcs_platform_option *option, struct pcs_error *error)
{
    static const char expected[] =
        "expected a preset, a YAML spec file, or the output of " PCS_BENCHMARK_TOOLS;
    const char *dot = strrchr(text, '.');
    struct stat status;
    const bool is_file = strpbrk(text, "./") && stat(text, &status) == 0;

    if (dot && strcasecmp(dot, ".xml") == 0)
        return pcs_error_set(error,
                             "--platform %s: %s. A SimGrid platform goes into a scenario file, as "
                             "platform.file and platform.hostfile",
                             text, expected);
    if (strpbrk(text, "./") && !is_file)
        return pcs_error_set(error, "--platform %s: no such file; %s", text, expected);
    if (is_file && (pcs_cluster_is_other_file(text) ||
                    (!strchr(text, '/') && !pcs_cluster_has_spec_extension(text))))
        return pcs_error_set(error, "--platform %s: unknown kind of file; %s", text, expected);
    option->name = pcs_cluster_name(text);
    option->yaml = pcs_cluster_yaml(text);
    return 0;
}

int pcs_platform_option_read(const char *text, struct pcs_benchmark_job job,
                             struct pcs_platform_option *option, struct pcs_error *error)
{
    option->is_benchmark = text && pcs_benchmark_is_file(text);
    if (!option->is_benchmark && (job.ranks > 0 || job.nodes > 0))
        return pcs_error_set(
            error, "--benchmark-ranks and --benchmark-nodes need benchmark output as --platform");
    if (!text)
        return 0;
    return option->is_benchmark ? read_benchmark(text, job, option, error)
                                : read_name(text, option, error);
}

void pcs_platform_option_fini(struct pcs_platform_option *option)
{
    free(option->yaml);
    free(option->name);
}
