/*
 * Memory for messages of full size under SMPI, of which only the header is ever read.
 *
 * SMPI does not copy the shared parts of an allocation, but it fills their page tables, which takes
 * longer than many messages. Buffers therefore overlap in a few slabs, which are kept for the whole
 * run. They begin at different places in a slab's first page, so that each has its own header.
 */
#include "sim/machine/mpi/phantom_smpi.h"

#include <stdint.h>
#include <stdlib.h>

#include <smpi/smpi.h>
#include <xbt/config.h>

#include "sim/machine/mpi/machine.h"
#include "sim/pcoll/core/wire.h"

/* SMPI scans the headers of a slab for each message, so more slots would cost time. It also copies
   them all, so each receiver needs room for them. */
#define SLOTS 64
#define STRIDE 24
#define SHARED_FROM (SLOTS * STRIDE)
_Static_assert(sizeof(struct pcoll_header) < STRIDE, "shared bytes separate the headers");

struct pcs_phantom_slab {
    char *memory;
    size_t bytes;  /* of each buffer; 0 in the slab of pcs_phantom_vector(), which has none */
    uint64_t used; /* a bit for each slot */
    struct pcs_phantom_slab *next;
};

/* SMPI maps one piece of real memory again and again, and a process may have 65,530 mappings. */
void pcs_phantom_configure(uint64_t most_bytes)
{
    constexpr double STANDARD_PIECE = 1 << 20;
    constexpr double PIECES_MAX = 16; /* of a buffer */
    double piece = STANDARD_PIECE;

    while (PIECES_MAX * piece < (double)most_bytes)
        piece *= 2;
    if (sg_cfg_get_double("smpi/shared-malloc-blocksize") == STANDARD_PIECE)
        sg_cfg_set_double("smpi/shared-malloc-blocksize", piece);
    /* With another setting SMPI would copy, and free, shared blocks as if they were not. */
    sg_cfg_set_string("smpi/shared-malloc", "global");
}

static struct pcs_phantom_slab *create_slab(size_t bytes)
{
    struct pcs_phantom_slab *slab = malloc(sizeof *slab);
    size_t shared[SLOTS][2];
    if (!slab)
        return NULL;
    /* Each header is a private block of its own: SMPI skips a block that begins before the buffer.
     */
    for (size_t i = 0; i < SLOTS; i++) {
        shared[i][0] = i * STRIDE + sizeof(struct pcoll_header);
        shared[i][1] = (i + 1) * STRIDE;
    }
    shared[SLOTS - 1][1] += bytes;
    *slab = (struct pcs_phantom_slab){
        .memory = SMPI_PARTIAL_SHARED_MALLOC(SHARED_FROM + bytes, &shared[0][0], SLOTS),
        .bytes = bytes};
    return slab;
}

void pcs_phantom_slabs_destroy(struct pcs_phantom_slab *slabs)
{
    while (slabs) {
        struct pcs_phantom_slab *slab = slabs;
        slabs = slab->next;
        SMPI_SHARED_FREE(slab->memory);
        free(slab);
    }
}

void *pcs_phantom_create(struct pcoll_host *host, size_t bytes)
{
    if (bytes < SHARED_FROM)
        return calloc(1, bytes + 1);
    struct pcs_phantom_slab **link = pcs_host_phantom_slabs(host);
    while (*link && ((*link)->used == UINT64_MAX || (*link)->bytes < bytes))
        link = &(*link)->next;
    if (!*link)
        *link = create_slab(bytes);
    struct pcs_phantom_slab *slab = *link;
    if (!slab)
        return NULL;
    const size_t slot = (size_t)__builtin_ctzll(~slab->used);
    slab->used |= UINT64_C(1) << slot;
    return slab->memory + slot * STRIDE;
}

void pcs_phantom_destroy(struct pcoll_host *host, void *memory)
{
    for (struct pcs_phantom_slab *slab = *pcs_host_phantom_slabs(host); slab; slab = slab->next) {
        const uintptr_t offset = (uintptr_t)memory - (uintptr_t)slab->memory;
        if (offset < SHARED_FROM) {
            slab->used &= ~(UINT64_C(1) << offset / STRIDE);
            return;
        }
    }
    free(memory);
}

/* Within a rank, SMPI's collectives copy even a shared vector, unless its allocation has a single
   private block of the vector's size. Such a block follows the vector, and is never touched. */
void *pcs_phantom_vector(struct pcoll_host *host, size_t bytes)
{
    const size_t shared[] = {0, bytes > 0 ? bytes : 1};
    struct pcs_phantom_slab **link = pcs_host_phantom_slabs(host);

    while (*link && (*link)->bytes > 0)
        link = &(*link)->next;
    if (*link)
        return (*link)->memory;
    *link = calloc(1, sizeof **link);
    if (!*link)
        return NULL;
    (*link)->memory = SMPI_PARTIAL_SHARED_MALLOC(2 * shared[1], shared, 1);
    return (*link)->memory;
}

/* Shared bytes are not copied. Those of a buffered message are: it is private, whatever it was. */
size_t pcs_phantom_written(const struct pcoll_host *host, size_t bytes, bool or_fewer)
{
    const size_t buffered = pcs_buffered_below(host);
    const bool may_be_buffered = or_fewer || bytes < buffered;
    const size_t copied = may_be_buffered && buffered > SHARED_FROM ? buffered : SHARED_FROM;
    return bytes < copied ? bytes : copied;
}
