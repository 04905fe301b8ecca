#include "sim/base/text/smpi_line.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct pcs_smpi_line pcs_smpi_line_parse(const char *words, size_t length)
{
    static const char prefix[] = "--cfg=";
    struct pcs_smpi_line line = {.options = calloc(length + 1, 1)};
    char *end = line.options;

    for (size_t at = strnlen(words, length) + 1; end && at < length; at += strlen(&words[at]) + 1) {
        const char *word = &words[at];
        if (strncmp(word, prefix, strlen(prefix)) == 0)
            end = stpcpy(stpcpy(end, end > line.options ? " " : ""), word + strlen(prefix));
        else if (!line.program)
            line.program = word;
        else if (!line.platform && *word != '-')
            line.platform = word;
    }
    return line;
}

char *pcs_smpi_line_read(size_t *length)
{
    char *words = NULL;
    FILE *in = fopen("/proc/self/cmdline", "re");

    if (!in)
        return NULL;
    FILE *out = open_memstream(&words, length);
    for (int byte; out && (byte = getc(in)) != EOF;)
        putc(byte, out);
    fclose(in);
    if (out && fclose(out) == 0)
        return words;
    free(words);
    return NULL;
}

size_t pcs_smpi_option_next(const char **options)
{
    static const char separators[] = " \t\n,";

    *options += strspn(*options, separators);
    return strcspn(*options, separators);
}

const char *pcs_smpi_option_find(const char *options, const char *name)
{
    const char *value = NULL;

    for (size_t length; (length = pcs_smpi_option_next(&options)) > 0; options += length) {
        if (strncmp(options, name, strlen(name)) == 0 && options[strlen(name)] == ':')
            value = options + strlen(name) + 1;
    }
    return value;
}
