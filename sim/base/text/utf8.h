/*
 * Names from files are to be UTF-8, but may be anything.
 */
#ifndef PCS_TEXT_UTF8_H
#define PCS_TEXT_UTF8_H

#include <string.h>

#define PCS_BYTE_ORDER_MARK "\xef\xbb\xbf"

/** @return the bytes of the byte order mark with which @p text starts, or 0 */
static inline size_t pcs_utf8_mark_length(const char *text)
{
    const size_t length = strlen(PCS_BYTE_ORDER_MARK);

    return strncmp(text, PCS_BYTE_ORDER_MARK, length) == 0 ? length : 0;
}

/** @return bytes (1 to 4) of the character at @p text; 0 at the end or where it is not UTF-8 */
int pcs_utf8_length(const char *text);

#endif
