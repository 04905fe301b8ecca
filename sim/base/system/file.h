/*
 * Text files that somebody else wrote.
 */
#ifndef PCS_TEXT_FILE_H
#define PCS_TEXT_FILE_H

#include <stddef.h>
#include <stdio.h>

#include "sim/base/text/error.h"

/** Read all of a file of at most @p bytes_max bytes, even if it is being replaced. Blocks.
 *  @return its @p length bytes and a zero, to free(); or NULL with errno, which is not ENOMEM */
char *pcs_file_load(const char *path, size_t bytes_max, size_t *length);

/** Close an input unless it is NULL, as in [[gnu::cleanup(pcs_stream_close)]] FILE *in. */
static inline void pcs_stream_close(FILE **in)
{
    if (*in)
        fclose(*in);
}

/** As pcs_file_load() from a stream, which is closed. If it is NULL, errno is kept. */
char *pcs_stream_load(FILE *file, size_t bytes_max, size_t *length);

/**
 * As pcs_file_load(), with a message. Nothing is decoded; stream.h does that. Blocks.
 *
 * @param source  its name is the path of the file
 * @param text    set to memory of the caller's to free(), with a zero after its @p length bytes
 * @return 0, or -1 with @p error
 */
int pcs_file_read(const struct pcs_source *source, size_t bytes_max, char **text, size_t *length,
                  struct pcs_error *error);

/** Word why loading has failed, from errno. @return -1 */
int pcs_file_refuse(const struct pcs_source *source, size_t bytes_max, struct pcs_error *error);

/** @return whether @p path is a readable file with exactly these bytes. Blocks. */
bool pcs_file_has_contents(const char *path, const char *bytes, size_t length);

/**
 * Find the file that @p name stands for in a text: relative names are relative to the folder of the
 * text's file, or to the current one.
 *
 * @param wrong  set to what is wrong, or to NULL
 * @return its path, to free(), if it is a file that can be read; otherwise NULL, with errno
 *         if the system gave a cause, or else 0
 */
char *pcs_text_file_find(const struct pcs_source *source, const char *name, const char **wrong);

#endif
