/*
 * Paths that need no allocation, and small helpers for the files in a directory.
 */
#ifndef PCS_TEXT_PATH_H
#define PCS_TEXT_PATH_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>

/** A path that does not fit is cut to a length that system calls still reject as too long. */
struct pcs_file_path {
    char text[PATH_MAX + 1];
};

/** Format a path as printf() does. */
struct pcs_file_path pcs_path(const char *format, ...) __attribute__((format(printf, 1, 2)));

/** Read the start of a file into @p text, which is empty on failure. @return whether it opened */
bool pcs_path_read_start(const char *path, char *text, size_t size);

/** @return whether both paths exist and lead to the same file */
bool pcs_path_is_same(const char *first, const char *second);

/**
 * Call @p visit for each entry of a directory, in alphabetical order, until it returns nonzero.
 * The callback may remove entries. A directory that does not exist has no entries.
 *
 * @return the last value of the callback, or -1 with errno if the directory cannot be read
 */
int pcs_path_visit(const char *directory,
                   int (*visit)(void *context, const char *directory, const char *name),
                   void *context);

#endif
