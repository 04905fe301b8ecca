#include "sim/scenario/schedule_file/rows.h"

#include <stdarg.h>
#include <stdlib.h>

int pcs_schedule_rows_refuse(const struct pcs_schedule_rows *rows, int line, const char *format,
                             ...)
{
    const struct pcs_source source = {.name = rows->file, .has_places = true};
    struct pcs_error cause;
    va_list arguments;

    va_start(arguments, format);
    pcs_error_set_list(&cause, format, arguments);
    va_end(arguments);
    return pcs_error_at(rows->error, (struct pcs_place){&source, line, line > 0}, "%s", cause.text);
}

void pcs_schedule_rows_fini(struct pcs_schedule_rows *rows)
{
    free(rows->at);
    free(rows->first);
    free(rows->order);
}
