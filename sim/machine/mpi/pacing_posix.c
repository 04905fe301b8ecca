#include "sim/machine/mpi/pacing_posix.h"

#include <math.h>

/* A wait begins without pauses, but only briefly, because its peer may need the same core. MPICH
   starts each rank in its own session, and Linux does not yield to another session. */
#define EAGER_S 5e-6
#define SHORTEST_PAUSE_S 10e-6

/* Smaller messages fit into the fragments that a transport keeps in flight. */
#define BULK_BYTES (32 << 10)

/* A bulk transfer needs both ranks awake at once, so its pauses grow slowly: each is this share of
   the time since data last moved. */
#define BULK_PAUSE_SHARE 0.25

/* After a poll has moved data, the peer needs about as long for its part. */
#define EAGER_PER_WORK 2
#define LONGEST_EAGER_S 100e-6

/* The fixed cost of a poll equals that of about this many requests. */
#define OVERHEAD_REQUESTS 16

/* A poll has moved data if it exceeds a multiple of an empty poll by a margin. Caches cool during
   a sleep, so the margin grows with the pause before the poll. */
#define WORK_FACTOR 3
#define WARM_MARGIN_S 1e-6
#define MARGIN_PER_PAUSE 0.03
#define COLD_MARGIN_S 20e-6

#define SLOWEST_COPY_BYTES_PER_S 250e6

struct pcs_pacing pcs_pacing_begin(double now_s, double longest_s, size_t bytes)
{
    return (struct pcs_pacing){.is_bulk = bytes >= BULK_BYTES,
                               .longest_s = longest_s,
                               .active_s = now_s,
                               .eager_end_s = now_s + EAGER_S,
                               .work_left_s = (double)bytes / SLOWEST_COPY_BYTES_PER_S,
                               .cheapest_s = INFINITY};
}

void pcs_pacing_note_poll(struct pcs_pacing *pacing, double now_s, double cost_s, int requests_n,
                          double *empty_s)
{
    const double weight = requests_n + OVERHEAD_REQUESTS;
    pacing->cheapest_s = fmin(pacing->cheapest_s, cost_s / weight);
    /* More work than the messages explain means that empty polls have become more expensive. */
    if (*empty_s == 0 || pacing->cheapest_s < *empty_s || pacing->work_left_s < 0)
        *empty_s = pacing->cheapest_s;
    const double margin_s = fmin(WARM_MARGIN_S + MARGIN_PER_PAUSE * pacing->pause_s, COLD_MARGIN_S);
    if (cost_s < WORK_FACTOR * weight * *empty_s + margin_s)
        return;
    pacing->work_left_s -= cost_s;
    pacing->active_s = now_s;
    pacing->eager_end_s =
        fmax(pacing->eager_end_s, now_s + fmin(EAGER_PER_WORK * cost_s, LONGEST_EAGER_S));
}

double pcs_pacing_next_pause(struct pcs_pacing *pacing, double now_s)
{
    const double grown_s =
        pacing->is_bulk ? BULK_PAUSE_SHARE * (now_s - pacing->active_s) : 2 * pacing->pause_s;
    pacing->pause_s =
        now_s < pacing->eager_end_s ? 0 : fmin(fmax(grown_s, SHORTEST_PAUSE_S), pacing->longest_s);
    return pacing->pause_s;
}
