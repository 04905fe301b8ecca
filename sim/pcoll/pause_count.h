/*
 * How ranks agree on a pause, without any I/O. A rank that pauses sends a request to rank 0, which
 * counts the requests and notifies all ranks twice: when the first rank pauses, and when all do.
 */
#ifndef PCOLL_PAUSE_COUNT_H
#define PCOLL_PAUSE_COUNT_H

#include "sim/pcoll/core/core.h"

/** The value of a pause signal. Its round is the next step of the sender, or of all ranks. */
enum pcoll_pause_value {
    PCOLL_PAUSE_REQUEST,
    PCOLL_PAUSE_FINAL_REQUEST, /**< the rank will make no further step */
    PCOLL_PAUSE_SOME,
    PCOLL_PAUSE_ALL,
    PCOLL_PAUSE_ALL_FINAL,
};

/** The state of rank 0; it starts zeroed. */
struct pcoll_pause_count {
    int paused_n, final_n;
    uint32_t round;
};

/** Count a request. @return how many @p notices must now go to all @p ranks ranks, in order */
int pcoll_pause_count_add(struct pcoll_pause_count *count, int ranks, struct pcoll_signal request,
                          struct pcoll_signal notices[2]);

/** Pass a notice from rank 0 to @p core. @return whether all ranks have made their last step */
bool pcoll_pause_apply(struct pcoll_core *core, struct pcoll_signal notice);

#endif
