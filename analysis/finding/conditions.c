#include "analysis/finding/conditions.h"

#include <stdarg.h>

void pcs_caveat_say(struct pcs_string *out, const char *format, ...)
{
    va_list arguments;

    if (!out)
        return;
    va_start(arguments, format);
    pcs_string_add_list(out, format, arguments);
    va_end(arguments);
}
