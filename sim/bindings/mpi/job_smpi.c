/*
 * The job under SMPI. All ranks live in one process, so they exchange data through rank 0's memory
 * instead of messages. Only one of them runs at a time.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <simgrid/engine.h>
#include <simgrid/zone.h>
#include <smpi/smpi.h>

#include "sim/bindings/mpi/job.h"
#include "sim/machine/mpi/host_smpi.h"

void pcoll_job_broadcast(struct pcoll_host *host, int root, void *data, size_t size)
{
    const bool is_root = pcoll_host_rank(host) == root;
    const void *own_slot = NULL;
    const void **source = pcs_smpi_share(host, &own_slot);
    if (is_root)
        *source = data;
    pcoll_host_meet(host);
    if (!is_root)
        memcpy(data, *source, size);
    pcoll_host_meet(host);
}

int64_t pcoll_job_least(struct pcoll_host *host, int64_t value)
{
    int64_t own_slot = value;
    int64_t *shared = pcs_smpi_share(host, &own_slot);
    if (value < *shared)
        *shared = value;
    pcoll_host_meet(host);
    const int64_t least = *shared;
    pcoll_host_meet(host);
    return least;
}

void pcoll_job_gather(struct pcoll_host *host, MPI_Comm comm, const void *mine, void *all, int size)
{
    (void)comm;
    char *shared = pcs_smpi_share(host, all);
    memcpy(shared + (size_t)pcoll_host_rank(host) * (size_t)size, mine, (size_t)size);
    pcoll_host_meet(host);
}

#define SLOT_PROPERTY "pcoll/slot"

/* A rank can have its own copy of the library, so the platform carries the slot's address. */
static void *published_slot(void)
{
    const char *text = sg_zone_get_property_value(sg_zone_get_root(), SLOT_PROPERTY);
    void *slot = NULL;

    return text && sscanf(text, "%p", &slot) == 1 ? slot : NULL;
}

/* Ranks that publish at the same time all resume after the last of them, whose slot wins. */
void **pcoll_job_process_slot(void **own)
{
    void *slot = published_slot() ? NULL : calloc(1, sizeof *own);
    char text[32];

    if (slot) {
        snprintf(text, sizeof text, "%p", slot);
        sg_zone_set_property_value(sg_zone_get_root(), SLOT_PROPERTY, text);
        if (published_slot() == slot)
            return slot;
        free(slot);
    }
    return published_slot();
}

double pcoll_job_now(void)
{
    return simgrid_get_clock();
}

void pcoll_job_suspend_charging(void)
{
    smpi_bench_end();
}

void pcoll_job_resume_charging(void)
{
    smpi_bench_begin();
}
