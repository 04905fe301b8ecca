/*
 * Whose turn it is: the rule of kernel.h. It is inline, so that each layout of ranks gets its own
 * copy without indirect calls.
 */
#ifndef PCS_BUILT_IN_TURNS_H
#define PCS_BUILT_IN_TURNS_H

#include "sim/machine/built_in/kernel.h"

/** Actors that are ready beyond so many are worth prefetching. */
constexpr int PCS_ACTORS_AHEAD = 7;

/** An actor is known here by its first member, the event that wakes it. */
struct pcs_turns {
    void (*wake)(struct pcs_kernel *kernel, struct pcs_event *actor);
    bool (*go_on)(struct pcs_kernel *kernel, struct pcs_event *actor); /**< false ends the turns */
    void (*settle)(struct pcs_kernel *kernel);
    /** They only prefetch, and are called if the kernel looks ahead and enough is known. */
    void (*look_at_events)(const struct pcs_kernel *kernel);
    void (*look_at_line)(const struct pcs_kernel *kernel, const struct pcs_line *line);
};

/** Let an actor that is not ready go on at this instant. Its line must have room. */
static inline void pcs_kernel_line_up(struct pcs_kernel *kernel, struct pcs_event *actor,
                                      bool is_helper)
{
    *(is_helper ? kernel->helpers.end++ : kernel->applications.end++) = actor;
}

static inline bool pcs_kernel_is_to_stop(const struct pcs_kernel *kernel)
{
    return kernel->is_over ||
           (kernel->stop && atomic_load_explicit(kernel->stop, memory_order_relaxed));
}

/* Go to the next event, and let all of its instant happen. @return false when there is none */
[[gnu::always_inline]] static inline bool pcs_kernel_advance(struct pcs_kernel *kernel,
                                                             struct pcs_turns turns)
{
    struct pcs_events *events = &kernel->events;
    bool has_begun = false;
    while (events->next != events->end) {
        const double date = pcs_events_next_date(events);
        if (has_begun && date - kernel->now >= PCS_INSTANT_S)
            break;
        if (kernel->looks_ahead && pcs_events_near_n(events) >= PCS_EVENTS_AHEAD)
            turns.look_at_events(kernel);
        struct pcs_event *event = pcs_events_take(events);
        if (!event)
            continue;
        if (!has_begun)
            kernel->now = date;
        has_begun = true;
        if (event->owner == PCS_OF_ACTOR)
            turns.wake(kernel, event);
        else
            event->happen(kernel, event);
    }
    if (events->is_short)
        kernel->is_over = kernel->is_short = true;
    return has_begun;
}

[[gnu::always_inline]] static inline struct pcs_event *
pcs_line_take(const struct pcs_kernel *kernel, struct pcs_line *line, struct pcs_turns turns)
{
    if (kernel->looks_ahead && line->end - line->next > PCS_ACTORS_AHEAD)
        turns.look_at_line(kernel, line);
    return *line->next++;
}

/** Let the actors take turns. @return the one that has ended them, or NULL when nobody can go on */
[[gnu::always_inline]] static inline struct pcs_event *
pcs_kernel_take_turns(struct pcs_kernel *kernel, struct pcs_turns turns)
{
    while (!pcs_kernel_is_to_stop(kernel)) {
        while (kernel->applications.next != kernel->applications.end ||
               kernel->helpers.next != kernel->helpers.end) {
            struct pcs_event *actor = kernel->applications.next != kernel->applications.end
                                          ? pcs_line_take(kernel, &kernel->applications, turns)
                                          : pcs_line_take(kernel, &kernel->helpers, turns);
            if (!turns.go_on(kernel, actor))
                return actor;
        }
        kernel->applications.next = kernel->applications.end = kernel->applications.room;
        kernel->helpers.next = kernel->helpers.end = kernel->helpers.room;
        turns.settle(kernel);
        if (kernel->is_short || !pcs_kernel_advance(kernel, turns))
            break;
    }
    return nullptr;
}

#endif
