#include "sim/base/csv/missing_columns.h"

#include <stdio.h>
#include <string.h>

void pcs_missing_columns_add(struct pcs_missing_columns *missing, const char *name)
{
    const size_t length = strlen(missing->others);

    if (!missing->first)
        missing->first = name;
    else
        snprintf(missing->others + length, sizeof missing->others - length, "%s %s",
                 length > 0 ? "," : ", nor", name);
}
