/*
 * The digest function of result folders, without the dependency on libmd that it has there.
 */
#ifndef PCOLL_RECORD_SHA256_H
#define PCOLL_RECORD_SHA256_H

#include <stddef.h>
#include <stdint.h>

struct pcoll_sha256 {
    uint32_t state[8];
    uint64_t bytes;
    uint8_t block[64];
};

struct pcoll_sha256 pcoll_sha256_begin(void);
void pcoll_sha256_add(struct pcoll_sha256 *sha, const void *data, size_t size);

/** @return the first 64 bits of the SHA-256 digest, which are its first 16 hexadecimal digits */
uint64_t pcoll_sha256_end(struct pcoll_sha256 *sha);

#endif
