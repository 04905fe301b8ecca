/*
 * The list is an attribute of MPI_COMM_SELF. It thus belongs to one rank even under SMPI, where all
 * ranks share a thread, and MPI_Finalize() calls its delete callback first of all.
 */
#include "sim/library/registry.h"

#include <stdlib.h>

#include "sim/machine/mpi/host.h"

/* Only the thread that owns the list changes its links. Any thread may close a vector. */
struct entry {
    _Atomic(struct pcoll *) vector; /* NULL once it is closed */
    bool waits_for_some, skips_steps;
    struct entry *next;
};

struct registry {
    struct entry *oldest;
};

static void remove_closed(struct registry *registry)
{
    for (struct entry **link = &registry->oldest; *link;) {
        struct entry *entry = *link;
        if (entry->vector) {
            link = &entry->next;
        } else {
            *link = entry->next;
            free(entry);
        }
    }
}

/* ---- closing in MPI_Finalize() --------------------------------------------------------------- */

/* A vector that cannot be closed is abandoned, but its helper must stop calling MPI. */
static void finalize_entry(struct entry *entry, int status)
{
    struct pcoll *p = entry->vector;
    if (status == PCOLL_SUCCESS)
        pcoll_release(p);
    else
        pcoll_engine_halt(p->engine);
    p->is_finalized = true;
    entry->vector = NULL;
}

static void leave_all(struct registry *registry)
{
    for (struct entry *entry = registry->oldest; entry; entry = entry->next) {
        const int status = pcoll_leave(entry->vector);
        if (status != PCOLL_SUCCESS)
            finalize_entry(entry, status);
    }
    remove_closed(registry);
}

static struct pcoll_engine *engine_of(const struct entry *entry)
{
    const struct pcoll *p = entry->vector;
    return p->engine;
}

static void close_with_helpers(void *argument)
{
    struct registry *registry = argument;
    leave_all(registry);
    for (struct entry *entry = registry->oldest; entry; entry = entry->next)
        finalize_entry(entry, pcoll_engine_end(engine_of(entry)));
}

static void close_without_helpers(struct registry *registry)
{
    for (const struct entry *entry = registry->oldest; entry; entry = entry->next)
        pcoll_engine_halt(engine_of(entry));
    leave_all(registry);
    for (struct entry *entry = registry->oldest; entry; entry = entry->next) {
        while (pcoll_engine_poll(engine_of(entry)))
            for (const struct entry *later = entry->next; later; later = later->next)
                pcoll_engine_poll(engine_of(later));
        finalize_entry(entry, pcoll_engine_end(engine_of(entry)));
    }
}

static int delete_registry(MPI_Comm comm, int key, void *attribute, void *state)
{
    (void)comm;
    (void)key;
    (void)state;
    struct registry *registry = attribute;
    remove_closed(registry);
    if (registry->oldest && !pcs_mpi_finalize_with_helpers(close_with_helpers, registry))
        close_without_helpers(registry);
    remove_closed(registry);
    free(registry);
    return MPI_SUCCESS;
}

/* ---- opening --------------------------------------------------------------------------------- */

/* @return NULL if there is no memory */
static struct registry *own_registry(void)
{
    static _Thread_local int key = MPI_KEYVAL_INVALID; /* set once; MPI has no named attributes */
    if (key == MPI_KEYVAL_INVALID)
        MPI_Comm_create_keyval(MPI_COMM_NULL_COPY_FN, delete_registry, &key, NULL);
    void *registry = NULL;
    int is_set = 0;
    MPI_Comm_get_attr(MPI_COMM_SELF, key, &registry, &is_set);
    if (is_set)
        return registry;
    registry = calloc(1, sizeof(struct registry));
    if (registry)
        MPI_Comm_set_attr(MPI_COMM_SELF, key, registry);
    return registry;
}

/* A rank that skips steps of one vector gets ahead in it relative to the other vector. Two ranks
   can then wait for each other in different vectors. */
int pcoll_registry_add(struct pcoll *p, bool waits_for_some)
{
    struct registry *registry = own_registry();
    if (!registry)
        return PCOLL_ERR_MEMORY;
    remove_closed(registry);
    struct entry **link = &registry->oldest;
    for (; *link; link = &(*link)->next)
        if (waits_for_some && (*link)->waits_for_some && (p->newest_step || (*link)->skips_steps))
            return PCOLL_ERR_TWO_VECTORS;
    struct entry *entry = calloc(1, sizeof *entry);
    if (!entry)
        return PCOLL_ERR_MEMORY;
    entry->vector = p;
    entry->waits_for_some = waits_for_some;
    entry->skips_steps = p->newest_step;
    p->listed = &entry->vector;
    *link = entry;
    return PCOLL_SUCCESS;
}
