/*
 * Text files to read, plain or gzip, told apart by their first bytes. This is the one place that
 * decodes them: UTF-16 becomes UTF-8, and byte order marks are dropped.
 */
#ifndef PCS_TEXT_STREAM_H
#define PCS_TEXT_STREAM_H

#include <stdbool.h>
#include <stdio.h>

#include "sim/base/text/error.h"

/**
 * Open @p path for reading from its start; "-" is standard input. Blocks on the file.
 *
 * Reading fails with EBADMSG when a gzip stream is damaged or cut off.
 *
 * @return a stream for fclose(), which leaves standard input open; or NULL with errno
 */
FILE *pcs_text_open(const char *path);

/** The same for a file that another host may replace at any time. It is loaded at once. */
FILE *pcs_text_open_whole(const char *path);

/** Read all of a text, as pcs_file_read() reads the bytes of a file. */
int pcs_text_read(const struct pcs_source *source, size_t bytes_max, char **text, size_t *length,
                  struct pcs_error *error);

/** @return the cause of a failed read in words. @param error  the value of errno */
const char *pcs_text_describe_error(int error);

/** Read to the end, where a gzip file has its checksum. @return whether it is whole; else errno */
bool pcs_text_skip_rest(FILE *in);

#endif
