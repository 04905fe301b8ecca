#include "sim/machine/built_in/events.h"

#include <stdlib.h>

#define CHILDREN 4

void pcs_events_fini(struct pcs_events *events)
{
    free(events->heap);
    *events = (struct pcs_events){.heap = NULL};
}

static int make_room(struct pcs_events *events)
{
    const size_t room = events->room ? 2 * events->room : 64;
    struct pcs_entry *heap = realloc(events->heap, room * sizeof *heap);
    if (!heap)
        return -1;
    events->heap = heap;
    events->room = room;
    return 0;
}

static int list(struct pcs_events *events, struct pcs_event *event)
{
    if (events->n == events->room && make_room(events) != 0)
        return -1;
    size_t i = events->n++;
    while (i > 0 && events->heap[(i - 1) / CHILDREN].date > event->date) {
        events->heap[i] = events->heap[(i - 1) / CHILDREN];
        i = (i - 1) / CHILDREN;
    }
    events->heap[i] = (struct pcs_entry){event->date, event};
    event->listed = event->date;
    return 0;
}

int pcs_events_put(struct pcs_events *events, struct pcs_event *event, double date)
{
    event->date = date;
    return event->listed > 0 && event->listed <= date ? 0 : list(events, event);
}

static size_t earliest_child(const struct pcs_events *events, size_t i)
{
    size_t earliest = CHILDREN * i + 1;
    if (earliest + CHILDREN <= events->n) { /* A tournament has no branches to mispredict. */
        const struct pcs_entry *four = &events->heap[earliest];
        const size_t left = four[1].date < four[0].date;
        const size_t right = 2 + (size_t)(four[3].date < four[2].date);
        return earliest + left + (right - left) * (four[right].date < four[left].date);
    }
    for (size_t child = earliest + 1; child < events->n; child++)
        if (events->heap[child].date < events->heap[earliest].date)
            earliest = child;
    return earliest;
}

static void drop_first(struct pcs_events *events)
{
    const struct pcs_entry last = events->heap[--events->n];
    size_t i = 0;
    while (CHILDREN * i + 1 < events->n) {
        const size_t child = earliest_child(events, i);
        if (events->heap[child].date >= last.date)
            break;
        events->heap[i] = events->heap[child];
        i = child;
    }
    events->heap[i] = last;
    for (int line = -1; line < 3; line++) /* The next event, and the object around it. */
        __builtin_prefetch((const char *)events->heap[0].event + 64 * line);
}

struct pcs_event *pcs_events_first(struct pcs_events *events)
{
    while (events->n > 0) {
        const struct pcs_entry first = events->heap[0];
        struct pcs_event *event = first.event;
        const bool counts = event->listed >= first.date && event->listed <= first.date;
        if (counts && event->date >= first.date && event->date <= first.date)
            return event;
        drop_first(events);
        if (!counts)
            continue;
        event->listed = 0;
        if (event->date > 0)
            list(events, event); /* there is room: one has just gone */
    }
    return NULL;
}

void pcs_events_take(struct pcs_events *events)
{
    events->heap[0].event->date = events->heap[0].event->listed = 0;
    drop_first(events);
}
