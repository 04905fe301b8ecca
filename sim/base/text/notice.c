#define _GNU_SOURCE /* vasprintf */
#include "sim/base/text/notice.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

void pcs_notice_send(const struct pcs_notices *notices, enum pcs_notice_kind kind,
                     const char *format, ...)
{
    va_list arguments;
    char buffer[1024], *text = buffer;

    if (!notices->receive)
        return;
    va_start(arguments, format);
    int length = vsnprintf(buffer, sizeof(buffer), format, arguments);
    va_end(arguments);
    if (length >= (int)sizeof(buffer)) {
        va_start(arguments, format);
        length = vasprintf(&text, format, arguments);
        va_end(arguments);
    }
    if (length < 0) {
        notices->receive(notices->context, PCS_NOTICE_OWN, "out of memory; a notice was lost");
        return;
    }
    while (length > 0 && text[length - 1] == '\n')
        text[--length] = '\0';
    if (length > 0)
        notices->receive(notices->context, kind, text);
    if (text != buffer)
        free(text);
}
