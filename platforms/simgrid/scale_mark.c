#include "platforms/simgrid/scale_mark.h"

#include <string.h>

#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"

bool pcs_platform_file_declares_scale(const struct pcs_platform_spec *spec)
{
    [[gnu::cleanup(pcs_free)]] char *text = pcs_file_load(spec->file, UINT32_MAX, &(size_t){});
    char mark[64];

    snprintf(mark, sizeof mark, PCS_SCALE_MARK, spec->scale);
    return text && strstr(text, mark);
}
