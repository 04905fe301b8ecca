/*
 * How long a waiting thread sleeps between two polls, under any MPI but SimGrid's.
 *
 * MPI's own waits keep a core busy, so a thread polls instead, and sleeps for longer the longer
 * nothing has happened. Some transports, however, move only a few fragments of a message in each
 * call, and MPI reports nothing until the last one. Their progress shows in the processor time of
 * a poll: one that copies data takes much longer than an empty one.
 *
 * These functions only calculate. The caller reads the clocks, polls and sleeps.
 */
#ifndef PCS_MACHINE_MPI_PACING_POSIX_H
#define PCS_MACHINE_MPI_PACING_POSIX_H

#include <stddef.h>

/** The state of one wait. */
struct pcs_pacing {
    bool is_bulk;       /**< The messages may travel in fragments, so the polls are timed. */
    double longest_s;   /**< The limit of a pause. */
    double pause_s;     /**< The latest pause. */
    double active_s;    /**< When the wait began, or data last moved. */
    double eager_end_s; /**< There is no pause before this time. */
    double work_left_s; /**< The processor time that copying the messages can still explain. */
    double cheapest_s;  /**< The least cost of a poll in this wait, per request. */
};

/** Begin to wait for messages with a total of @p bytes. */
struct pcs_pacing pcs_pacing_begin(double now_s, double longest_s, size_t bytes);

/**
 * Note a poll of a bulk wait that took @p cost_s of processor time and completed no request.
 *
 * @param empty_s  the thread's estimate of an empty poll, kept between its waits; 0 at first
 */
void pcs_pacing_note_poll(struct pcs_pacing *pacing, double now_s, double cost_s, int requests_n,
                          double *empty_s);

/** @return the seconds to sleep before the next poll, or 0 */
double pcs_pacing_next_pause(struct pcs_pacing *pacing, double now_s);

#endif
