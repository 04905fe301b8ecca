/*
 * The rows of one rank on their way to its file. A row is written when it is settled, which means
 * that a round has taken its gradient or that the gradient is lost.
 *
 * The helper thread settles rows, so they are guarded by the host's lock.
 */
#ifndef PCOLL_RECORD_ROWS_H
#define PCOLL_RECORD_ROWS_H

#include <stdint.h>

#include "sim/pcoll/net/host.h"

#define PCOLL_ROWS_HEADER "rank,step,compute_s,wait_s,round,taken_round,first_bucket_s,run,rests\n"
#define PCOLL_ROWS_MAX 64

struct pcoll_row {
    int64_t compute_ns, wait_ns, first_bucket_ns;
    int64_t taken_round;
    uint32_t round, rests;
};

/** Set the first three members, and zero the others. */
struct pcoll_rows {
    struct pcoll_host *host;
    const char *directory; /**< borrowed */
    uint32_t run;

    struct pcoll_row held[PCOLL_ROWS_MAX];
    int held_n;
    bool has_open_row;   /**< the last held row still lacks its durations */
    uint32_t written_n;  /**< the `step` of the next line */
    uint32_t last_round; /**< the newest round in which this rank has taken part */
    uint32_t parked_n;   /**< older rows that wait in a file of their own */
    int64_t parked_taken_round;
};

/** Add the row of a step before its gradient is posted. There must be room for it. */
void pcoll_rows_open(struct pcoll_rows *rows, uint32_t round, uint32_t rests);
void pcoll_rows_complete(struct pcoll_rows *rows, int64_t compute_ns, int64_t wait_ns,
                         int64_t first_bucket_ns);

/** The two events of struct pcoll_observer. The caller holds the lock. */
void pcoll_rows_note_taken(struct pcoll_rows *rows, uint32_t round, uint32_t first, uint32_t end);
void pcoll_rows_note_lost(struct pcoll_rows *rows, uint32_t round);

/** Write the settled rows, and make room for another row. @return 0 or an errno value */
int pcoll_rows_write(struct pcoll_rows *rows);

/**
 * Settle all rows after the helper has stopped: gradients that no round has taken are left over.
 *
 * @param has_closed  the last round closed the vector, so no rank has received what it took
 */
void pcoll_rows_settle_all(struct pcoll_rows *rows, bool has_closed);

/** Remove the file of the parked rows, after a failure. */
void pcoll_rows_discard(const struct pcoll_rows *rows);

#endif
