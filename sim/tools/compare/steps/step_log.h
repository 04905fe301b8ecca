/*
 * The compute times of a job's replicas, step by step, and what is needed to copy them for a larger
 * job. From here on, a rank is a replica.
 */
#ifndef PCS_COMPARE_STEP_LOG_H
#define PCS_COMPARE_STEP_LOG_H

#include <stddef.h>
#include <stdint.h>

#include "workloads/copies.h"
#include "workloads/layout.h"

/** A borrowed table of times in either order. */
struct pcs_time_table {
    const double *work_s;
    const double *delay_s; /**< is added; may be NULL */
    size_t rank_stride, step_stride;
    uint32_t steps;
    const double *backward_shares; /**< of each time that follows the first bucket; may be NULL */
    const bool *barriers;          /**< [step]: it begins with a barrier; may be NULL */
};

/** One step of some ranks. */
struct pcs_step_load {
    double slowest_s, mean_s;
};

struct pcs_log_step {
    struct pcs_step_load load;
    double balance; /**< a perfectly balanced step over load.mean_s; below 1 with uneven stages */
    /* Only for copies: */
    struct pcs_step_load copy;      /**< of a whole copy */
    struct pcs_step_load last_copy; /**< of the ranks in the last copy, if that is incomplete */
};

struct pcs_step_log {
    int ranks;
    int job_ranks; /**< rank r of the job is a copy of rank r mod `ranks` */
    uint32_t steps;
    double *times_s;          /**< [step * ranks + rank] */
    double *undelayed_s;      /**< the same without the drawn delays; NULL if there are none */
    struct pcs_log_step *at;  /**< [step] */
    struct pcs_copies copies; /**< has no times unless the job has more ranks */
    double *pause_above_s;    /**< [rank]: time beyond this is a pause; NULL if there is none */
    float *backward_shares;   /**< as in the table, ordered like times_s; NULL if unknown */
    /** The shares are those of all work instead, and the rest of a time is a drawn delay. */
    bool has_delays;
    const bool *barriers; /**< borrowed from the table */
    /** [job_ranks]: borrowed factors of slow hosts, which only a sequence applies; may be NULL */
    const double *slowdowns;
    double rounding_s; /**< the last digit, if ties were broken; or 0 */
};

/** Combine the members of the first @p ranks replicas of @p table. */
void pcs_step_log_init(struct pcs_step_log *log, const struct pcs_time_table *table,
                       const struct pcs_job_layout *layout, int ranks);

/**
 * Make the log of @p original after a repair. Its times keep the pauses that were not removed.
 *
 * @param times_s  [step * ranks + rank], from malloc(), which the log takes over
 */
void pcs_step_log_init_repaired(struct pcs_step_log *log, const struct pcs_step_log *original,
                                double *times_s);

/** Rounded times make ranks arrive at exactly the same moment, and all would count as on time. Real
 *  ranks never do, so a log with many ties gets a little noise. It must have no copies yet. */
void pcs_step_log_break_ties(struct pcs_step_log *log);

/** Let the log stand for @p job_ranks ranks, which are at least as many as it has. */
void pcs_step_log_add_copies(struct pcs_step_log *log, int job_ranks);

/** Set pause_above_s. A pause lies outside the backward pass, so no bucket waits for a part of it.
 */
void pcs_step_log_find_pauses(struct pcs_step_log *log);

/** @return the times indexed [rank * steps + step], to free() */
double *pcs_step_log_by_rank(const struct pcs_step_log *log);

struct pcs_step_load pcs_step_load_of(const double *times_s, size_t n);

void pcs_step_log_fini(struct pcs_step_log *log);

/* ---- the profile of several logs ------------------------------------------------------------- */

/** Zero-initialised, it is empty. */
struct pcs_step_profile {
    struct pcs_step_load *loads; /**< [steps]; to free() */
    uint32_t steps, worst_step;
    double worst_share; /**< of all waiting in that step, if it makes the answer; or 0 */
};

/** All logs must have the same steps. */
void pcs_step_profile_add(struct pcs_step_profile *profile, const struct pcs_step_log *log);

/** @return whether the first @p steps are so unlike the others that they can change a gain */
bool pcs_step_profile_starts_unusually(const struct pcs_step_profile *profile, uint32_t steps);

#endif
