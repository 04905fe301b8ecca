#include "sim/text/path.h"

#include <dirent.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

struct pcs_file_path pcs_path(const char *format, ...)
{
    struct pcs_file_path path;
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(path.text, sizeof path.text, format, arguments);
    va_end(arguments);
    return path;
}

bool pcs_path_read_start(const char *path, char *text, size_t size)
{
    FILE *in = fopen(path, "re");

    text[0] = '\0';
    if (!in)
        return false;
    text[fread(text, 1, size - 1, in)] = '\0';
    fclose(in);
    return true;
}

bool pcs_path_is_same(const char *first, const char *second)
{
    struct stat a, b;

    return stat(first, &a) == 0 && stat(second, &b) == 0 && a.st_dev == b.st_dev &&
           a.st_ino == b.st_ino;
}

int pcs_path_visit(const char *directory,
                   int (*visit)(void *context, const char *directory, const char *name),
                   void *context)
{
    struct dirent **entries = NULL;
    const int n = scandir(directory, &entries, NULL, alphasort);
    int rc = 0;

    if (n < 0)
        return errno == ENOENT || errno == ENOTDIR ? 0 : -1;
    for (int i = 0; i < n; i++) {
        const char *name = entries[i]->d_name;
        if (rc == 0 && strcmp(name, ".") != 0 && strcmp(name, "..") != 0)
            rc = visit(context, directory, name);
        free(entries[i]);
    }
    free(entries);
    return rc;
}
