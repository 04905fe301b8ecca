/*
 * Recognizes and opens files of benchmark output.
 */
#include <errno.h>
#include <stdcountof.h>
#include <string.h>

#include "platforms/benchmark/benchmark.h"
#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/system/stream.h"

bool pcs_benchmark_is_file(const char *path)
{
    static const char *const marks[] = {"algbw",       "# nThread",   "# OSU",
                                        "Avg Latency", "Latency(us)", "#repetitions"};
    const char *extension = strrchr(path, '.');
    bool is_found = false;
    char line[1024];

    /* A spec file may quote a benchmark in its comments. */
    if (extension && (strcmp(extension, ".yaml") == 0 || strcmp(extension, ".yml") == 0))
        return false;
    [[gnu::cleanup(pcs_stream_close)]] FILE *in =
        pcs_path_is_file(path) ? pcs_text_open(path) : NULL;
    if (!in)
        return false;
    while (!is_found && fgets(line, sizeof line, in)) {
        for (size_t i = 0; i < countof(marks); i++)
            is_found = is_found || strstr(line, marks[i]);
    }
    return is_found || (ferror(in) && errno == EBADMSG);
}

int pcs_benchmark_load(const char *path, struct pcs_benchmark_job job,
                       struct pcs_benchmark *benchmark, struct pcs_benchmark_fit *fit,
                       struct pcs_error *error)
{
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open(path);

    if (!in)
        return pcs_error_system(error, errno, "%s: cannot read", path);
    const int rc = pcs_benchmark_read(in, path, job, benchmark, error);
    return rc < 0 || !fit ? rc : pcs_benchmark_fit(benchmark, fit, error);
}
