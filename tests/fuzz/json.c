// Fuzzes the readers of JSON: PyTorch profiles, Horovod timelines, JSON Lines and lists.
//
// Seeds: tests/data/import/faults/*.json* tests/data/import/profiles/horovod.json
// Seeds: tests/fuzz/seeds/*.json tests/data/import/forms/lists/rank0.json
#include "tests/fuzz/import.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct pcs_import_options options = {.is_measured = true,
                                               .column = size % 11 == 0 ? "results/fwd+bwd" : NULL,
                                               .rank_column = size % 13 == 0 ? "rank" : NULL};
    size_t start = 0;

    while (start < size && (data[start] == ' ' || data[start] == '\n'))
        start++;
    if (start == size || (data[start] != '{' && data[start] != '['))
        return 0;
    char *file = fuzz_file("rank0.json", data, size);
    fuzz_import(&options, 1, &file);
    return 0;
}
