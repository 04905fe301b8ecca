#include "analysis/finding/conditions.h"

#include <stdarg.h>
#include <string.h>

void pcs_caveat_say(struct pcs_caveat_text *out, const char *format, ...)
{
    va_list arguments;

    if (!out)
        return;
    const size_t length = strlen(out->text);
    va_start(arguments, format);
    vsnprintf(out->text + length, sizeof out->text - length, format, arguments);
    va_end(arguments);
}
