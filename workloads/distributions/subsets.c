/*
 * Subsets are drawn by Floyd's algorithm (J. Bentley, R. Floyd, "A sample of brilliance", CACM
 * 30(9), 1987), which takes k random numbers whatever P is. When k is more than half of the ranks,
 * the complement is drawn instead.
 */
#include "workloads/distributions/subsets.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"

struct pcs_subsets {
    struct pcs_subsets_key key;
    struct pcs_subsets_cache *cache;
    struct pcs_subsets *next; /**< in the cache, whose mutex protects it */
    int users;                /**< likewise */

    pthread_mutex_t mutex; /**< protects the members below */
    gsl_rng *rng, *initial_rng;
    uint64_t *bitmaps; /**< of the steps from `first` up to `end` */
    size_t first, end;
    size_t capacity, words; /**< number of bitmaps, and the length of one */
};

struct pcs_subsets_cache {
    pthread_mutex_t mutex;
    struct pcs_subsets *sequences;
};

static void destroy(struct pcs_subsets *subsets)
{
    pthread_mutex_destroy(&subsets->mutex);
    gsl_rng_free(subsets->rng);
    gsl_rng_free(subsets->initial_rng);
    free(subsets->bitmaps);
    free(subsets);
}

static struct pcs_subsets *create(const struct pcs_subsets_key *key)
{
    struct pcs_subsets *subsets = calloc(1, sizeof *subsets);

    if (!subsets)
        return NULL;
    pthread_mutex_init(&subsets->mutex, NULL);
    subsets->key = *key;
    subsets->capacity = 1;
    subsets->words = ((size_t)key->ranks + 63) / 64;
    subsets->bitmaps = calloc(subsets->words, sizeof *subsets->bitmaps);
    subsets->rng = pcs_stream_create(key->seed, key->purpose, key->stream);
    subsets->initial_rng = pcs_stream_create(key->seed, key->purpose, key->stream);
    if (subsets->bitmaps && subsets->rng && subsets->initial_rng)
        return subsets;
    destroy(subsets);
    return NULL;
}

/* ---- sharing ------------------------------------------------------------------------------ */

struct pcs_subsets_cache *pcs_subsets_cache_create(void)
{
    struct pcs_subsets_cache *cache = PCS_NEW(struct pcs_subsets_cache, 1);

    pthread_mutex_init(&cache->mutex, NULL);
    return cache;
}

static void remove_unused(struct pcs_subsets_cache *cache)
{
    for (struct pcs_subsets **link = &cache->sequences; *link;) {
        struct pcs_subsets *subsets = *link;
        if (subsets->users > 0) {
            link = &subsets->next;
        } else {
            *link = subsets->next;
            destroy(subsets);
        }
    }
}

void pcs_subsets_cache_destroy(struct pcs_subsets_cache *cache)
{
    remove_unused(cache);
    pthread_mutex_destroy(&cache->mutex);
    free(cache);
}

static bool is_same_key(const struct pcs_subsets_key *a, const struct pcs_subsets_key *b)
{
    return a->seed == b->seed && a->purpose == b->purpose && a->stream == b->stream &&
           a->ranks == b->ranks && a->k == b->k;
}

/* An unused sequence stays until a different one is needed, because some callers sample one rank
 * after another. */
struct pcs_subsets *pcs_subsets_open(struct pcs_subsets_cache *cache,
                                     const struct pcs_subsets_key *key)
{
    if (!cache)
        return create(key);
    pthread_mutex_lock(&cache->mutex);
    struct pcs_subsets *subsets = cache->sequences;
    while (subsets && !is_same_key(&subsets->key, key))
        subsets = subsets->next;
    if (!subsets && (subsets = create(key)) != NULL) {
        remove_unused(cache);
        subsets->cache = cache;
        subsets->next = cache->sequences;
        cache->sequences = subsets;
    }
    if (subsets)
        subsets->users++;
    pthread_mutex_unlock(&cache->mutex);
    return subsets;
}

void pcs_subsets_close(struct pcs_subsets *subsets)
{
    struct pcs_subsets_cache *cache = subsets->cache;

    if (!cache) {
        destroy(subsets);
        return;
    }
    pthread_mutex_lock(&cache->mutex);
    subsets->users--;
    pthread_mutex_unlock(&cache->mutex);
}

/* ---- drawing ------------------------------------------------------------------------------ */

static bool draws_complement(const struct pcs_subsets_key *key)
{
    return key->k > key->ranks - key->k;
}

static uint64_t *bitmap_of(const struct pcs_subsets *subsets, size_t step)
{
    return subsets->bitmaps + (step - subsets->first) * subsets->words;
}

static bool has_bit(const uint64_t *bitmap, int rank)
{
    return bitmap[rank / 64] >> (rank % 64) & 1;
}

/** A private sequence, or one that cannot grow, forgets its earlier steps. */
static void make_room(struct pcs_subsets *subsets)
{
    const size_t bytes = 2 * subsets->capacity * subsets->words * sizeof *subsets->bitmaps;
    uint64_t *grown = subsets->cache && bytes > 0 ? realloc(subsets->bitmaps, bytes) : NULL;

    if (grown) {
        subsets->bitmaps = grown;
        subsets->capacity *= 2;
    } else {
        subsets->first = subsets->end;
    }
}

static void draw_next(struct pcs_subsets *subsets)
{
    const struct pcs_subsets_key *key = &subsets->key;
    const int drawn_n = draws_complement(key) ? key->ranks - key->k : key->k;

    if (subsets->end - subsets->first == subsets->capacity)
        make_room(subsets);
    uint64_t *bitmap = bitmap_of(subsets, subsets->end++);
    memset(bitmap, 0, subsets->words * sizeof *bitmap);
    for (int last = key->ranks - drawn_n; last < key->ranks; last++) {
        int rank = (int)gsl_rng_uniform_int(subsets->rng, (unsigned long)last + 1);
        if (has_bit(bitmap, rank))
            rank = last;
        bitmap[rank / 64] |= UINT64_C(1) << (rank % 64);
    }
}

bool pcs_subsets_contains(struct pcs_subsets *subsets, uint32_t step, int rank)
{
    pthread_mutex_lock(&subsets->mutex);
    if (step < subsets->first) { /* The step was forgotten: draw the sequence again. */
        gsl_rng_memcpy(subsets->rng, subsets->initial_rng);
        subsets->first = subsets->end = 0;
    }
    while (step >= subsets->end)
        draw_next(subsets);
    const bool is_drawn = has_bit(bitmap_of(subsets, step), rank);
    pthread_mutex_unlock(&subsets->mutex);
    return is_drawn != draws_complement(&subsets->key);
}
