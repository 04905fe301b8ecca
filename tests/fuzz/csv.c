// Fuzzes the readers of text: tables, console output, histograms, layer files and host files.
//
// Seeds: tests/data/import/csv tests/data/import/faults/*.?sv tests/data/import/faults/*.txt
// Seeds: tests/fuzz/seeds/*.log tests/fuzz/seeds/*.csv
#include <string.h>

#include "platforms/hostfile.h"
#include "sim/base/system/stream.h"
#include "tests/fuzz/import.h"

static void read_other_kinds(const char *path, bool as_layers)
{
    struct pcs_delay_table *table = NULL;
    struct pcs_layers *layers = NULL;
    struct pcs_hostfile hosts;
    struct pcs_error error;
    FILE *in = pcs_text_open(path);

    if (!in)
        abort();
    if (as_layers)
        pcs_layers_read(in, path, &layers, &error);
    else
        pcs_delay_table_read(in, path, &table, &error);
    fclose(in);
    pcs_layers_destroy(layers);
    pcs_delay_table_destroy(table);
    if (pcs_hostfile_read(path, 8, &hosts, &error) == 0)
        pcs_hostfile_fini(&hosts);
}

/* The size chooses the options, and a form feed starts a second file. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct pcs_import_options options = {.is_measured = size % 7 != 0,
                                               .column = size % 11 == 0   ? "data_ms+compute_ms"
                                                         : size % 11 == 1 ? "time"
                                                                          : NULL,
                                               .rank_column = size % 13 == 0 ? "file+rank" : NULL,
                                               .step_column = size % 17 == 0 ? "row" : NULL,
                                               .only_ranks = size % 19 == 0 ? "0,1-2" : NULL};
    const uint8_t *second = memchr(data, '\f', size);
    const size_t length = second ? (size_t)(second - data) : size;
    char *files[] = {fuzz_file("rank0.csv", data, length),
                     second ? fuzz_file("rank1.csv", second + 1, size - length - 1) : NULL};

    fuzz_import(&options, second ? 2 : 1, files);
    if (size % 5 < 2)
        read_other_kinds(files[0], size % 5 == 0);
    return 0;
}
