/*
 * The bytes of a file, decompressed if it begins like a gzip file.
 */
#ifndef PCS_BASE_SYSTEM_GZIP_H
#define PCS_BASE_SYSTEM_GZIP_H

#include <sys/types.h>

struct pcs_gzip;

/** Open @p path, or standard input for "-". Blocks.
 *  @param is_whole  load the file at once
 *  @return NULL with errno on failure */
struct pcs_gzip *pcs_gzip_open(const char *path, bool is_whole);

/**
 * Read at most @p size bytes. Blocks.
 *
 * @return the number of bytes, which is 0 only at the end of a whole file; or -1 with errno, which
 *         is EBADMSG if the file is damaged or cut off. Every later call fails in the same way.
 */
ssize_t pcs_gzip_read(struct pcs_gzip *file, char *bytes, size_t size);

void pcs_gzip_close(struct pcs_gzip *file);

#endif
