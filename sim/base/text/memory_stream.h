/*
 * A stream that writes into memory, for functions that print to a FILE.
 *
 * It takes the place of open_memstream(), which in glibc drops text without an error when its
 * buffer cannot grow.
 */
#ifndef PCS_TEXT_MEMORY_STREAM_H
#define PCS_TEXT_MEMORY_STREAM_H

#include <stdio.h>

/**
 * Open a stream for writing. After fclose(), @p text is what was written, for free(), and
 * @p length is its length. After fflush(), they tell what has been written so far. Seeking back
 * discards the rest. Neither this nor the stream can fail; see allocate.h.
 */
FILE *pcs_memory_stream_open(char **text, size_t *length);

#endif
