/*
 * Fuzzes the reader of benchmark output and the fit. Whatever is accepted must be a finite model.
 *
 * Sources: platforms/benchmark/read.c platforms/benchmark/fit.c
 * Seeds: tests/fuzz/benchmark-seeds
 */
#include <math.h>
#include <stdlib.h>

#include "platforms/benchmark/benchmark.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void read_and_fit(FILE *in, struct pcs_benchmark_job job)
{
    struct pcs_benchmark benchmark;
    struct pcs_benchmark_fit fit;
    struct pcs_error error;

    rewind(in);
    if (pcs_benchmark_read(in, "input", job, &benchmark, &error) < 0 ||
        pcs_benchmark_fit(&benchmark, &fit, &error) < 0)
        return;
    if (!(fit.latency_s >= 0 && fit.bytes_per_s > 0 && isfinite(fit.latency_s + fit.bytes_per_s)))
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    FILE *in = fmemopen(NULL, size + 1, "w+");

    if (!in)
        return 0;
    fwrite(data, 1, size, in);
    read_and_fit(in, (struct pcs_benchmark_job){0, 0});
    read_and_fit(in, (struct pcs_benchmark_job){8, 2});
    fclose(in);
    return 0;
}
