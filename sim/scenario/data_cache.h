/*
 * What the runs of a sweep have read from their data files, so that each file is read only once.
 *
 * A file that has changed is read again. All functions are thread-safe, and they accept NULL for
 * the cache, in which case nothing is kept.
 */
#ifndef PCS_SCENARIO_DATA_CACHE_H
#define PCS_SCENARIO_DATA_CACHE_H

#include <stddef.h>
#include <stdint.h>

#include "sim/base/text/error.h"

/** Once the files of the kept tables are this large, further tables are not kept. */
#define PCS_DATA_CACHE_FILE_BYTES (UINT64_C(1) << 30)

struct pcs_data_cache;

/** A kind of data file. Its address identifies it. */
struct pcs_data_format {
    /** @param option  all that the result depends on besides the file
     *  @return what the file holds, which is never changed; or NULL with the error filled */
    void *(*read)(const char *path, uint64_t option, struct pcs_error *error);
    void (*destroy)(void *contents);
    bool is_small; /**< the result takes little memory however large the file is */
};

/** @return an empty cache */
struct pcs_data_cache *pcs_data_cache_create(void);

/** Release the cache with all that it has lent. */
void pcs_data_cache_destroy(struct pcs_data_cache *cache);

/**
 * Read a file unless the cache has it. Blocks.
 *
 * @param is_borrowed  set if the cache owns the result; otherwise the caller destroys it
 * @return the result of the format's function
 */
void *pcs_data_cache_read(struct pcs_data_cache *cache, const struct pcs_data_format *format,
                          const char *path, uint64_t option, bool *is_borrowed,
                          struct pcs_error *error);

/**
 * Advance @p state by @p update, which is called only once for the same state and contents.
 *
 * @param contents  borrowed from this cache, so that its address identifies it
 */
void pcs_data_cache_fold(struct pcs_data_cache *cache, const void *contents,
                         void (*update)(void *state, const void *contents), void *state,
                         size_t state_size);

#endif
