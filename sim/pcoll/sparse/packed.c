#define _GNU_SOURCE /* mremap */
#include "sim/pcoll/sparse/packed.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "sim/base/processor/avx2.h"
#include "sim/pcoll/sparse/sparse_internal.h"

constexpr uint32_t BITS = 64; /* of a word */
constexpr size_t STRIDE = 4;  /* words that a search looks at together */

/* The values of all ranks grow in turn. In the heap they would leave holes of a quarter of their
   size, so each array is a mapping. It has one more value, which may be read but is not used. */
static void map_values(struct pcoll_packed *p, struct pcoll_host *host, size_t stored)
{
    const size_t bytes = (stored + 1) * sizeof *p->values;
    float *values =
        p->values
            ? mremap(p->values, (p->stored + 1) * sizeof *values, bytes, MREMAP_MAYMOVE)
            : mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

    if (values == MAP_FAILED)
        pcoll_host_abort(host, pcoll_status_text(PCOLL_EMEMORY));
    p->values = values;
    p->stored = stored;
}

void pcoll_packed_init(struct pcoll_packed *packed, struct pcoll_host *host, uint32_t n)
{
    const size_t words = n / BITS + 1;

    *packed = (struct pcoll_packed){.n = n};
    packed->present = pcoll_memory(host, words, sizeof *packed->present);
    packed->before = pcoll_memory(host, words + STRIDE, sizeof *packed->before);
    memset(packed->before + words, 0xff, STRIDE * sizeof *packed->before);
    map_values(packed, host, 0);
}

void pcoll_packed_fini(struct pcoll_packed *packed)
{
    if (packed->values)
        munmap(packed->values, (packed->stored + 1) * sizeof *packed->values);
    free(packed->present);
    free(packed->before);
    *packed = (struct pcoll_packed){};
}

static size_t is_present(const struct pcoll_packed *p, uint32_t index)
{
    return p->present[index / BITS] >> index % BITS & 1;
}

/* ---- adding ---------------------------------------------------------------------------------- */

/** Move the values from @p first to @p end up. The @p distance places from @p first on are free
 *  afterwards, so one copy of a fixed size can serve most runs without a loop. */
PCS_TEMPLATE void move_up(float *values, size_t first, size_t end, size_t distance)
{
    constexpr size_t CHUNK = 24;
    constexpr size_t AHEAD = 512; /* values between a prefetch and their use */

    if (first >= AHEAD)
        __builtin_prefetch(values + first - AHEAD);
    if (distance < CHUNK || first < AHEAD) {
        if (distance > 0)
            memmove(values + first + distance, values + first, (end - first) * sizeof *values);
        return;
    }
    do {
        end -= CHUNK;
        for (size_t i = 0; i < CHUNK; i += 8)
            memcpy(values + end + distance + i, values + end + i, 8 * sizeof *values);
    } while (end > first);
}

/* Merging from the back needs no second array. */
PCS_ALSO_AVX2 bool pcoll_packed_add(struct pcoll_packed *packed, struct pcoll_host *host,
                                    float factor, const struct pcoll_entry *entries, size_t n)
{
    size_t missing = n, end = packed->stored;
    float check = 0; /* It stays zero unless a sum is infinite or not a number. */

    for (size_t i = 0; i < n; i++)
        missing -= is_present(packed, entries[i].index);
    const bool grows = missing > 0;
    if (grows)
        map_values(packed, host, end + missing);
    const struct pcoll_packed p = *packed; /* Writing to the arrays cannot change a copy. */
    for (size_t i = n; i-- > 0;) {
        const uint32_t index = entries[i].index;
        const uint64_t word = p.present[index / BITS], bit = UINT64_C(1) << index % BITS;
        const size_t was_present = word >> index % BITS & 1;
        const size_t place =
            p.before[index / BITS] + (size_t)__builtin_popcountll(word & (bit - 1));
        const float sum = pcoll_value_if(was_present, p.values[place]) + factor * entries[i].value;

        p.present[index / BITS] = word | bit;
        move_up(p.values, place + was_present, end, missing);
        missing += was_present - 1;
        p.values[place + missing] = sum;
        check += 0 * sum;
        end = place;
    }
    for (uint32_t word = 0, before = 0; grows && word < p.n / BITS; word++)
        p.before[word + 1] = before += (uint32_t)__builtin_popcountll(p.present[word]);
    return check == 0;
}

/* ---- reading --------------------------------------------------------------------------------- */

/** @return the set bit of @p word that has so many set ones @p below it. The bisection counts in
 *  fields of the word, because AVX2 has no instruction to count bits. */
PCS_TEMPLATE uint64_t find_bit(uint64_t word, int64_t below)
{
    uint64_t counts[6] = {word}, bit = 0; /* in fields of 1, 2, 4, ... bits */

    for (int level = 1; level < 6; level++) {
        const int half = 1 << (level - 1);
        const uint64_t lower = UINT64_MAX / ((UINT64_C(1) << half) + 1);
        counts[level] = (counts[level - 1] & lower) + (counts[level - 1] >> half & lower);
    }
    for (int level = 5; level >= 0; level--) {
        const int width = 1 << level;
        const int64_t count = (int64_t)(counts[level] >> bit & ((UINT64_C(1) << width) - 1));
        const int64_t is_above = -(int64_t)(count <= below);
        bit += (uint64_t)(is_above & width);
        below -= is_above & count;
    }
    return bit;
}

PCS_ALSO_AVX2 void pcoll_packed_locate(const struct pcoll_packed *packed,
                                       struct pcoll_entry *entries, size_t n)
{
    constexpr size_t BATCH = 64;
    uint64_t present[BATCH];
    int64_t below[BATCH];

    for (size_t first = 0, word = 0; packed && first < n; first += BATCH) {
        struct pcoll_entry *batch = entries + first;
        const size_t batch_n = n - first < BATCH ? n - first : BATCH;
        for (size_t i = 0; i < batch_n; i++) {
            const uint32_t place = batch[i].index;
            while (packed->before[word + STRIDE] <= place)
                word += STRIDE;
            word += (size_t)(packed->before[word + 1] <= place) +
                    (packed->before[word + 2] <= place) + (packed->before[word + 3] <= place);
            present[i] = packed->present[word];
            below[i] = place - packed->before[word];
            batch[i].index = (uint32_t)word * BITS;
        }
        for (size_t i = 0; i < batch_n; i++)
            present[i] = find_bit(present[i], below[i]);
        for (size_t i = 0; i < batch_n; i++)
            batch[i].index += (uint32_t)present[i];
    }
}

void pcoll_packed_spread(const struct pcoll_packed *packed, float *values)
{
    const float *value = packed->values;

    memset(values, 0, packed->n * sizeof *values);
    for (size_t word = 0; word <= packed->n / BITS; word++) {
        for (uint64_t bits = packed->present[word]; bits; bits &= bits - 1)
            values[word * BITS + (size_t)__builtin_ctzll(bits)] = *value++;
    }
}
