/*
 * Fuzzes the readers of benchmark output, the choice among its tables, and the line. Whatever is
 * accepted must be a table of rising sizes that predicts a finite, positive time for any job.
 *
 * Seeds: tests/fuzz/benchmark-seeds
 */
#include <math.h>
#include <stdlib.h>

#include "platforms/benchmark/benchmark.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

static void read_and_fit(FILE *in, struct pcs_benchmark_job job)
{
    struct pcs_benchmark benchmark;
    struct pcs_benchmark_fit fit;
    struct pcs_error error = {.text = ""};

    require(fseek(in, 0, SEEK_SET) == 0);
    if (pcs_benchmark_read(in, "input", job, &benchmark, &error) < 0 ||
        pcs_benchmark_fit(&benchmark, &fit, &error) < 0) {
        require(error.text[0] != '\0');
        return;
    }
    require(fit.line.latency_s >= 0 && fit.line.bytes_per_s > 0 &&
            isfinite(fit.line.latency_s + fit.line.bytes_per_s));
    require(benchmark.job.ranks >= 2 && benchmark.job.ranks % benchmark.job.nodes == 0);
    for (int i = 0; i < benchmark.points_n; i++)
        require(benchmark.points[i].seconds > 0 &&
                (i == 0 || benchmark.points[i].bytes > benchmark.points[i - 1].bytes));
    for (int power = 2; power <= 40; power += 2) {
        const struct pcs_benchmark_time time =
            pcs_benchmark_predict(&fit, 2 * benchmark.job.ranks, ldexp(1, power));
        require(isfinite(time.seconds) && time.seconds >= time.latency_s && time.latency_s >= 0 &&
                time.seconds > 0);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    FILE *in = fmemopen(NULL, size + 1, "w+");

    if (!in)
        return 0;
    fwrite(data, 1, size, in);
    read_and_fit(in, (struct pcs_benchmark_job){.ranks = 0, .nodes = 0});
    read_and_fit(in, (struct pcs_benchmark_job){.ranks = 8, .nodes = 4});
    fclose(in);
    return 0;
}
