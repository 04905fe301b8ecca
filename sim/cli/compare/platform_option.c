#include "sim/cli/compare/platform_option.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "sim/cli/data_files.h"
#include "sim/scenario/cluster.h"

static int read_benchmark(const char *path, struct pcs_benchmark_job job,
                          struct pcs_platform_option *option, struct pcs_error *error)
{
    struct pcs_benchmark benchmark;

    if (pcs_benchmark_load(path, job, &benchmark, &option->fit, error) < 0)
        return -1;
    option->name = strdup(path);
    option->yaml = strdup(option->fit.platform);
    return 0;
}

/* @return the length of the preset's name if @p typed is that name or its first words; or 0 */
static size_t match(const char *typed, const char *file)
{
    size_t i = 0;

    while (typed[i] && file[i] == (strchr("_ ", typed[i]) ? '-' : tolower((unsigned char)typed[i])))
        i++;
    return !typed[i] && (file[i] == '-' || file[i] == '.') ? strcspn(file, ".") : 0;
}

/* "H100", "h100_ndr" and "H100-NDR" are all h100-ndr. @return a name to free() */
static char *find_preset(const char *typed)
{
    const char *name = typed, *own_presets = getenv("PCOLLSIM_SPECS");
    size_t length = 0, matches = 0;
    glob_t found = {0};

    if ((own_presets && *own_presets) || pcs_shipped_files(PCS_PRESETS, "*", &found) < 0)
        return strdup(typed);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const char *file = strrchr(found.gl_pathv[i], '/') + 1;
        if (match(typed, file) > 0) {
            name = file;
            length = match(typed, file);
            matches++;
        }
    }
    char *preset = matches == 1 ? strndup(name, length) : strdup(typed);
    globfree(&found);
    return preset;
}

static char *make_yaml(const char *name, bool is_file)
{
    char *yaml = NULL;
    size_t size;
    FILE *out = open_memstream(&yaml, &size);

    if (!out)
        return NULL;
    fprintf(out, "{%s: \"%s", pcs_cluster_key(name), is_file && !strchr(name, '/') ? "./" : "");
    for (const char *c = name; *c; c++)
        fprintf(out, "%s%c", strchr("\"\\", *c) ? "\\" : "", *c);
    fputs("\"}", out);
    fclose(out);
    return yaml;
}

static int read_name(const char *text, struct pcs_platform_option *option, struct pcs_error *error)
{
    static const char expected[] =
        "expected a preset, a YAML spec file, or the output of all_reduce_perf or osu_allreduce";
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
    if (is_file && !strchr(text, '/') && dot && strcmp(dot, ".yaml") != 0 &&
        strcmp(dot, ".yml") != 0)
        return pcs_error_set(error, "--platform %s: unknown kind of file; %s", text, expected);
    option->name = is_file ? strdup(text) : find_preset(text);
    option->yaml = option->name ? make_yaml(option->name, is_file) : NULL;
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
    if ((option->is_benchmark ? read_benchmark(text, job, option, error)
                              : read_name(text, option, error)) < 0)
        return -1;
    return option->name && option->yaml ? 0 : pcs_error_set(error, "out of memory");
}

void pcs_platform_option_fini(struct pcs_platform_option *option)
{
    free(option->yaml);
    free(option->name);
}
