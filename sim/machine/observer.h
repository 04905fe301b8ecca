/*
 * What the built-in machine tells about its messages on request. Observing takes no simulated time
 * and changes nothing.
 */
#ifndef PCS_MACHINE_OBSERVER_H
#define PCS_MACHINE_OBSERVER_H

#include "sim/pcoll/net/mail.h"

/** An actor is the application or the helper of a rank. */
#define PCS_ACTORS_PER_RANK 2
#define PCS_NO_ACTOR (-1)

static inline int pcs_actor_number(int rank, bool is_helper)
{
    return PCS_ACTORS_PER_RANK * rank + is_helper;
}

struct pcs_observed_message {
    const struct pcoll_message *message;
    int from, to; /**< ranks */
    int port;     /**< negative in a barrier, and if the receiver has closed its inbox */
    void *note;   /**< the observer's own bytes, which travel with the message */
};

struct pcs_observer {
    void *context;
    size_t note_bytes;
    /** The message enters the network. @p actor let it go, by sending it or by asking for it. */
    void (*leaves)(void *context, const struct pcs_observed_message *message, int actor,
                   double now_s);
    /** Its transfer ends. If it has lost time to others, it has lost most on @p link, which is a
     * number in the network; -1 means that its route has no shared link. */
    void (*arrives)(void *context, const struct pcs_observed_message *message, int link,
                    double now_s);
    /** The receiver can see it. Without noise that is at the end of its transfer. */
    void (*is_delivered)(void *context, const struct pcs_observed_message *message, double now_s);
    /** An actor stops waiting. @p note is that of the message that ends the wait, or NULL. */
    void (*resumes)(void *context, int actor, const void *note, double now_s);
};

#endif
