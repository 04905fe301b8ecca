/*
 * Aligned copies: extending measured ranks to a larger job without inventing stragglers.
 *
 * A copy of the measured ranks replays their deviations from other steps, but it keeps what all
 * ranks do together (checkpoints, warm-up, long batches) in place. Steps are exchanged only within
 * a group (workloads/levels.h), so a pause of all ranks is replaced only by a similar pause,
 * stalls stay in their busy spells, and no time gets longer than the longest of its group. The duty
 * of a single rank, such as saving the model, does not multiply with the size of the job, so it is
 * not copied.
 *
 * Functions return 0, or -1 when there is no memory; in both cases the object must be released.
 */
#ifndef PCS_WORKLOADS_COPIES_H
#define PCS_WORKLOADS_COPIES_H

#include <stdint.h>

#include <gsl/gsl_rng.h>

#include "workloads/levels.h"

/** With fewer ranks, they stall together by chance too often to tell that from a common pause. */
#define PCS_COPIES_RANKS_MIN 4
/** A short log is repeated with new shifts up to this many steps. */
#define PCS_COPIES_STEPS 960

struct pcs_copied_step {
    double level_s;          /**< the time that all ranks have in common */
    double spread;           /**< how large deviations are at this level, relative to its group */
    double above_s, below_s; /**< the largest deviations from the level */
    double longest_s;        /**< of all times in its group */
};

/** The part of the copies that depends only on the measured times. */
struct pcs_copies {
    int ranks;
    uint32_t steps;
    double *times_s;            /**< [step * ranks + rank], without the duties */
    struct pcs_copied_step *at; /**< [step] */
    uint8_t *groups;            /**< [step] */
    int duty_rank;              /**< a rank whose recurring pauses are not copied, or -1 */
};

/** @param times_s  [step * ranks + rank], from malloc(), which the copies take over; or NULL if
 *                  that allocation failed */
int pcs_copies_init(struct pcs_copies *copies, double *times_s, int ranks, uint32_t steps);
void pcs_copies_fini(struct pcs_copies *copies);

/** Moves a time x(u) of the step u to the step t. With the levels m of both steps, the result is
 *  m(t) + (x(u) - m(u)) * scale. The scale is the ratio of their spreads, or as much less as keeps
 *  all ranks between 0 and the longest time. */
struct pcs_transfer {
    uint32_t source; /**< the step u */
    double offset_s, scale, longest_s;
};

static inline struct pcs_transfer pcs_copies_transfer(const struct pcs_copies *copies,
                                                      uint32_t source, uint32_t step)
{
    const struct pcs_copied_step *here = &copies->at[step], *there = &copies->at[source];
    const double room_s = here->longest_s - here->level_s;
    double scale = here->spread / there->spread;

    if (scale * there->above_s > room_s)
        scale = room_s / there->above_s;
    if (scale * there->below_s > here->level_s)
        scale = here->level_s / there->below_s;
    return (struct pcs_transfer){source, here->level_s - scale * there->level_s, scale,
                                 here->longest_s};
}

static inline double pcs_transfer_apply(const struct pcs_transfer *transfer, double time_s)
{
    const double moved_s = transfer->offset_s + transfer->scale * time_s;
    const double limited_s = moved_s < transfer->longest_s ? moved_s : transfer->longest_s;

    return limited_s > 0 ? limited_s : 0; /* Only rounding can pass either limit. */
}

/** Where a step of a pass stands among those of its group. */
struct pcs_group_place {
    uint32_t first, size; /**< of the group, in `members` and in each pass of `ahead` */
    uint32_t index;       /**< in the group */
};

/** The part of the copies that depends on the seed. */
struct pcs_shifts {
    uint32_t pass_steps; /**< of one pass through the log */
    uint32_t steps;      /**< of all passes */
    uint32_t *ahead;     /**< [steps]: in each pass and group, how far each copy is ahead */
    uint32_t *members;   /**< [pass_steps]: the steps of a pass, ordered by group */
    struct pcs_group_place *places; /**< [pass_steps] */
};

/** @return the steps of all passes through a log of @p pass_steps steps */
uint32_t pcs_shifts_steps(uint32_t pass_steps);

/** @param groups  of each step of a pass
 *  @param rng     the stream of (seed, PCS_PURPOSE_TRACE_COPIES, 0) */
int pcs_shifts_init(struct pcs_shifts *shifts, const uint8_t *groups, uint32_t pass_steps,
                    gsl_rng *rng);
void pcs_shifts_fini(struct pcs_shifts *shifts);

/** @return after how many copies their steps at @p position repeat */
static inline uint32_t pcs_shifts_period(const struct pcs_shifts *shifts, uint32_t position)
{
    return shifts->places[position % shifts->pass_steps].size;
}

/** @return the step of the pass that @p copy replays at @p position, which is below `steps` */
static inline uint32_t pcs_shifts_source(const struct pcs_shifts *shifts, uint32_t position,
                                         uint32_t copy)
{
    const uint32_t step = position % shifts->pass_steps;
    const struct pcs_group_place *place = &shifts->places[step];
    const uint32_t index =
        place->index + shifts->ahead[position - step + place->first + copy % place->size];

    return shifts->members[place->first + (index < place->size ? index : index - place->size)];
}

#endif
