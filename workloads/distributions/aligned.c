#include "workloads/distributions/aligned.h"

#include <pthread.h>
#include <stdlib.h>

#include "workloads/distribution.h"
#include "workloads/table.h"

struct cache {
    pthread_mutex_t mutex;
    struct pcs_copies copies; /* has no times until they are prepared; constant from then on */
    struct pcs_aligned *seeds;
    bool is_private; /* belongs to a single sampler, because the spec has no cache */
};

struct pcs_aligned {
    struct cache *cache;
    uint64_t seed;
    struct pcs_shifts shifts;
    /* The cache's mutex protects these two. */
    struct pcs_aligned *next;
    int users;
};

static int copy_trace(struct pcs_copies *copies, const struct pcs_delay_spec *trace)
{
    const size_t ranks = (size_t)pcs_trace_ranks(trace), steps = trace->table->steps;

    return pcs_copies_init(copies, pcs_times_transpose(pcs_trace_times(trace), ranks, steps),
                           (int)ranks, (uint32_t)steps);
}

void *pcs_aligned_cache_create(void)
{
    struct cache *cache = calloc(1, sizeof *cache);

    if (cache)
        pthread_mutex_init(&cache->mutex, NULL);
    return cache;
}

static void free_unused_seeds(struct cache *cache)
{
    struct pcs_aligned *kept = NULL;

    while (cache->seeds) {
        struct pcs_aligned *aligned = cache->seeds;
        cache->seeds = aligned->next;
        if (aligned->users > 0) {
            aligned->next = kept;
            kept = aligned;
        } else {
            pcs_shifts_fini(&aligned->shifts);
            free(aligned);
        }
    }
    cache->seeds = kept;
}

void pcs_aligned_cache_destroy(void *cache)
{
    struct cache *own = cache;

    free_unused_seeds(own);
    pcs_copies_fini(&own->copies);
    pthread_mutex_destroy(&own->mutex);
    free(own);
}

/* Unused shifts stay until another seed is added, because some callers sample rank by rank. */
static struct pcs_aligned *add_seed(struct cache *cache, uint64_t seed)
{
    struct pcs_aligned *aligned = calloc(1, sizeof *aligned);
    gsl_rng *rng = aligned ? pcs_stream_create(seed, PCS_PURPOSE_TRACE_COPIES, 0) : NULL;

    if (rng &&
        pcs_shifts_init(&aligned->shifts, cache->copies.groups, cache->copies.steps, rng) == 0) {
        free_unused_seeds(cache);
        aligned->cache = cache;
        aligned->seed = seed;
        aligned->next = cache->seeds;
        cache->seeds = aligned;
    } else if (aligned) {
        pcs_shifts_fini(&aligned->shifts);
        free(aligned);
        aligned = NULL;
    }
    gsl_rng_free(rng);
    return aligned;
}

/* The caller holds the mutex. */
static struct pcs_aligned *find_seed(struct cache *cache, const struct pcs_delay_spec *trace,
                                     uint64_t seed)
{
    if (!cache->copies.times_s && copy_trace(&cache->copies, trace) < 0) {
        pcs_copies_fini(&cache->copies);
        return NULL;
    }
    for (struct pcs_aligned *aligned = cache->seeds; aligned; aligned = aligned->next)
        if (aligned->seed == seed)
            return aligned;
    return add_seed(cache, seed);
}

struct pcs_aligned *pcs_aligned_open(const struct pcs_delay_spec *trace, uint64_t seed)
{
    struct cache *cache = trace->cache ? trace->cache : pcs_aligned_cache_create();

    if (!cache)
        return NULL;
    pthread_mutex_lock(&cache->mutex);
    cache->is_private = !trace->cache;
    struct pcs_aligned *aligned = find_seed(cache, trace, seed);
    if (aligned)
        aligned->users++;
    pthread_mutex_unlock(&cache->mutex);
    if (!aligned && !trace->cache)
        pcs_aligned_cache_destroy(cache);
    return aligned;
}

void pcs_aligned_close(struct pcs_aligned *aligned)
{
    struct cache *cache = aligned->cache;

    pthread_mutex_lock(&cache->mutex);
    const bool is_private = cache->is_private;
    aligned->users--;
    pthread_mutex_unlock(&cache->mutex);
    if (is_private)
        pcs_aligned_cache_destroy(cache);
}

double pcs_aligned_time_s(const struct pcs_aligned *aligned, int rank, uint32_t step)
{
    const struct pcs_copies *copies = &aligned->cache->copies;
    const uint32_t position = step % aligned->shifts.steps, copy = (uint32_t)(rank / copies->ranks);
    const uint32_t source = pcs_shifts_source(&aligned->shifts, position, copy);
    const struct pcs_transfer transfer = pcs_copies_transfer(copies, source, step % copies->steps);
    const double *source_s = &copies->times_s[(size_t)source * (size_t)copies->ranks];

    return pcs_transfer_apply(&transfer, source_s[rank % copies->ranks]);
}
