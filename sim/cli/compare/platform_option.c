#include "sim/cli/compare/platform_option.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/memory_stream.h"
#include "sim/base/yaml/yaml.h"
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

/* The keys are checked when the job is read. Printing the mapping puts it on one line. */
static int read_mapping(const char *text, struct pcs_platform_option *option,
                        struct pcs_error *error)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    const struct pcs_node *keys = pcs_document_parse(&document, "--platform", text, error);
    size_t size;

    if (!keys)
        return -1;
    if (!pcs_node_at(keys, "preset") && !pcs_node_at(keys, "model") && !pcs_node_at(keys, "file"))
        return pcs_error_set(error,
                             "--platform %s: names no network; expected preset, model or file, as "
                             "in '{preset: cray-xc, ranks_per_node: 16}'",
                             pcs_quote(text).text);
    FILE *out = pcs_memory_stream_open(&option->yaml, &size);
    pcs_node_print(keys, out);
    fclose(out);
    option->name = pcs_text_copy(option->yaml);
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
    if (option->is_benchmark)
        return read_benchmark(text, job, option, error);
    return text[strspn(text, " \t\n")] == '{' ? read_mapping(text, option, error)
                                              : read_name(text, option, error);
}

void pcs_platform_option_fini(struct pcs_platform_option *option)
{
    free(option->yaml);
    free(option->name);
}
