/*
 * The property that the importer's harnesses check: a valid trace, or an error with a message.
 */
#ifndef PCS_TESTS_FUZZ_IMPORT_H
#define PCS_TESTS_FUZZ_IMPORT_H

#include <math.h>

#include "tests/fuzz/fuzz.h"
#include "workloads/import/import.h"

static inline void fuzz_import(const struct pcs_import_options *options, int files_n, char **files)
{
    struct pcs_import_result result;
    struct pcs_error error = {""};

    if (pcs_import(options, files_n, files, &result, &error) < 0) {
        if (!error.text[0])
            abort();
        return;
    }
    const size_t n = (size_t)result.table->ranks * result.table->steps;
    if (n == 0)
        abort();
    for (size_t i = 0; i < n; i++) {
        if (!isfinite(result.table->values[i]) || result.table->values[i] < 0)
            abort();
    }
    pcs_import_result_fini(&result);
}

#endif
