/*
 * What the libFuzzer harnesses share. run.sh builds and runs one.
 */
#ifndef PCS_TESTS_FUZZ_FUZZ_H
#define PCS_TESTS_FUZZ_FUZZ_H

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/** Write the bytes to @p path, in the scratch directory of the run. @return @p path */
static inline char *fuzz_file(char *path, const uint8_t *data, size_t size)
{
    remove(path); /* some file systems flush a file that is truncated and rewritten */
    FILE *out = fopen(path, "w");

    if (!out || fwrite(data, 1, size, out) != size || fclose(out) != 0)
        abort();
    return path;
}

#endif
