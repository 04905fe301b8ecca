#include "sim/base/text/shell_word.h"

#include <string.h>

#include "sim/base/text/memory_stream.h"

void pcs_shell_word_print(const char *text, FILE *out)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                "0123456789_/.:,+@%-";
    if (*text && text[strspn(text, plain)] == '\0') {
        fputs(text, out);
        return;
    }
    fputc('\'', out);
    for (; *text; text++)
        *text == '\'' ? fputs("'\\''", out) : fputc(*text, out);
    fputc('\'', out);
}

char *pcs_shell_word(const char *text)
{
    char *word;
    size_t length;
    FILE *out = pcs_memory_stream_open(&word, &length);

    pcs_shell_word_print(text, out);
    fclose(out);
    return word;
}
