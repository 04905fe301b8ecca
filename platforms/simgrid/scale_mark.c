#include "platforms/simgrid/scale_mark.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/system/file.h"

bool pcs_platform_file_declares_scale(const struct pcs_platform_spec *spec)
{
    struct pcs_error ignored;
    char mark[64], *text = NULL;
    size_t length = 0;

    if (pcs_file_read(&(struct pcs_source){.name = spec->file}, UINT32_MAX, &text, &length,
                      &ignored) < 0)
        return false;
    snprintf(mark, sizeof mark, PCS_SCALE_MARK, spec->scale);
    const bool has_mark = strstr(text, mark) != NULL;
    free(text);
    return has_mark;
}
