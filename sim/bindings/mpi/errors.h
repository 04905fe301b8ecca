/*
 * Details of errors, which pcoll_error() returns in place of the constant text of a status code.
 */
#ifndef PCOLL_LIBRARY_ERRORS_H
#define PCOLL_LIBRARY_ERRORS_H

#include <limits.h>

/** The room for a sentence with a path. */
#define PCOLL_DETAIL_SIZE (PATH_MAX + 256)

/**
 * Keep @p text for the calling thread, if @p status is a code with details. Ranks share a thread
 * under SMPI, so call it only after the last wait of a public function.
 */
void pcoll_keep_detail(int status, const char *text);

#endif
