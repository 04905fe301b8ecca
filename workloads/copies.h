/*
 * Aligned copies: extending measured ranks to a larger job without inventing stragglers.
 *
 * A copy of the measured ranks replays their deviations from other steps, but it keeps what all
 * ranks do together (checkpoints, warm-up, long batches) in place. The duty of a single rank, such
 * as saving the model, does not multiply with the size of the job, so it is not copied.
 *
 * Functions return 0, or -1 when there is no memory; in both cases the object must be released.
 */
#ifndef PCS_WORKLOADS_COPIES_H
#define PCS_WORKLOADS_COPIES_H

#include <stdint.h>

#include <gsl/gsl_rng.h>

/** With fewer ranks, a step's median cannot separate common from individual slowness. */
#define PCS_COPIES_RANKS_MIN 4
/** A short log is repeated with new shifts up to this many steps. */
#define PCS_COPIES_STEPS 960

/** The part of the copies that depends only on the measured times. */
struct pcs_copies {
    int ranks;
    uint32_t steps;
    double *times_s;  /**< [step * ranks + rank], without the duties */
    double *levels_s; /**< [step]: the time that all ranks have in common */
    int duty_rank;    /**< a rank whose recurring pauses are not copied, or -1 */
};

/** @param times_s  [step * ranks + rank], from malloc(), which the copies take over; or NULL if
 *                  that allocation failed */
int pcs_copies_init(struct pcs_copies *copies, double *times_s, int ranks, uint32_t steps);
void pcs_copies_fini(struct pcs_copies *copies);

/** Moves a time x(u) of the step u to the step t. With the levels m of both steps, the result is
 *  m(t) + (x(u) - m(u)) * min(1, m(t) / m(u)). */
struct pcs_transfer {
    uint32_t source; /**< the step u */
    double offset_s, scale;
};

static inline struct pcs_transfer pcs_copies_transfer(const struct pcs_copies *copies,
                                                      uint32_t source, uint32_t step)
{
    const double here_s = copies->levels_s[step], there_s = copies->levels_s[source];

    return here_s < there_s ? (struct pcs_transfer){source, 0, here_s / there_s}
                            : (struct pcs_transfer){source, here_s - there_s, 1};
}

static inline double pcs_transfer_apply(const struct pcs_transfer *transfer, double time_s)
{
    return transfer->offset_s + transfer->scale * time_s;
}

/** The part of the copies that depends on the seed. */
struct pcs_shifts {
    uint32_t pass_steps; /**< of one pass through the log */
    uint32_t steps;      /**< of all passes */
    uint32_t *ahead;     /**< [steps]: in each pass, how far each copy is ahead */
};

/** @return the steps of all passes through a log of @p pass_steps steps */
uint32_t pcs_shifts_steps(uint32_t pass_steps);

/** @param rng  the stream of (seed, PCS_PURPOSE_TRACE_COPIES, 0) */
int pcs_shifts_init(struct pcs_shifts *shifts, uint32_t pass_steps, gsl_rng *rng);
void pcs_shifts_fini(struct pcs_shifts *shifts);

/** @return the step of the pass that @p copy replays at @p position, which is below `steps` */
static inline uint32_t pcs_shifts_source(const struct pcs_shifts *shifts, uint32_t position,
                                         uint32_t copy)
{
    const uint32_t n = shifts->pass_steps, index = position % n;

    return (index + shifts->ahead[position - index + copy % n]) % n;
}

#endif
