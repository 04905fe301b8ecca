/*
 * A file that a command writes: complete or not there at all.
 */
#ifndef PCS_TEXT_OUTPUT_FILE_H
#define PCS_TEXT_OUTPUT_FILE_H

#include <stdio.h>

/**
 * Let @p print write @p path, "-" for stdout; say on stderr why that failed. An older file stays
 * until the new one is complete.
 *
 * @param command  for the message
 * @param print    returns 0; -1 with errno; -2 after a message
 * @return PCS_EXIT_GOOD; PCS_EXIT_BAD when there can be no such file; PCS_EXIT_FAILED
 */
int pcs_output_file_write(const char *command, const char *path,
                          int (*print)(const void *context, FILE *out), const void *context);

/**
 * Check that writing @p path destroys nothing of the user's, and print the reason if it would.
 * Commands call this for every output before they start to work.
 *
 * An existing, non-empty regular file may be replaced only if it is none of the inputs (under any
 * name or link) and is of the kind that the command writes.
 *
 * @param path       NULL and "-" always pass
 * @param signature  a POSIX extended regular expression that matches within the first 16 KiB of
 *                   this kind of file, as any release wrote it; ^ is the start of the file
 * @param inputs     the paths that the command reads; NULL entries are skipped, and "-" is stdin
 * @return PCS_EXIT_GOOD or PCS_EXIT_BAD
 */
int pcs_output_file_check(const char *command, const char *path, const char *signature,
                          const char *const *inputs, int inputs_n);

/** Check that two outputs of one command, which may be NULL, are not the same file. @return as
 *  above */
int pcs_output_files_differ(const char *command, const char *first, const char *second);

#endif
