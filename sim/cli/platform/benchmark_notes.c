#include "sim/cli/platform/benchmark_notes.h"

#include <string.h>

#include "platforms/benchmark/warnings.h"

static void print_lines(const char *file, const char *level, char *lines)
{
    char *rest;

    for (char *line = strtok_r(lines, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
        fprintf(stderr, "%s: %s: %s\n", file, level, line);
}

void pcs_platform_print_benchmark_notes(const struct pcs_benchmark *benchmark, uint64_t bytes)
{
    char warnings[PCS_BENCHMARK_WARNINGS_SIZE] = "", notes[PCS_BENCHMARK_WARNINGS_SIZE] = "";

    pcs_benchmark_warn_of_facts(benchmark, warnings);
    print_lines(benchmark->name, "warning", warnings);
    pcs_benchmark_warn_of_file(benchmark, notes);
    pcs_benchmark_warn_of_size(benchmark, bytes, notes);
    print_lines(benchmark->name, "note", notes);
}

void pcs_platform_warn_of_one_node(const struct pcs_benchmark *benchmark)
{
    if (benchmark->job.nodes == 1)
        fputs("pcollsim platform: warning: The benchmark ran on one node, so it says nothing about "
              "the network. With these links, a job on several nodes would come out too fast.\n",
              stderr);
}
