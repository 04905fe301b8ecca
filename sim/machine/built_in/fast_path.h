/*
 * The built-in machine's fast path (sim/pcoll/net/fast_path.h). fast_path.c runs the steps, and
 * fast_rows.c keeps what they need in every round.
 */
#ifndef PCS_BUILT_IN_FAST_PATH_H
#define PCS_BUILT_IN_FAST_PATH_H

#include "sim/machine/built_in/traffic.h"
#include "sim/pcoll/net/fast_path.h"

struct pcs_machine;

/** A step with the way of its block. A struct pcs_course follows it. */
struct pcs_step_plan {
    struct pcoll_fast_step step;
    struct pcoll_inbox *destination; /**< the receiver's inbox; NULL if it is not known */
};

static inline struct pcs_course *pcs_step_plan_course(struct pcs_step_plan *plan)
{
    return (void *)(plan + 1);
}

/** Two tables with PCOLL_FAST_STEPS rows and a column for each rank. Ranks are mostly at the same
 *  few steps, so few rows are in the cache at a time. Rows that are never used take no memory. */
struct pcs_fast_rows {
    char *plans;                 /**< a row for each step */
    size_t plan_bytes;           /**< with its course */
    struct pcoll_inbox *inboxes; /**< a row for each channel; zeros until they are used */
    size_t bytes;                /**< of both tables, which are one mapping */
};

/** The steps that the machine runs in the place of a rank's application or helper. */
struct pcs_fast_run {
    _Alignas(PCS_CACHE_LINE) struct pcs_stand_in stand_in; /**< first: it leads to its run */
    struct pcs_step_plan *plan;                            /**< of the step in progress */
    struct pcoll_inbox *inbox;       /**< of that step, to spare a cache miss */
    struct pcs_parcel *parcel;       /**< that it sends */
    struct pcoll_transfer departure; /**< of the parcel */
    unsigned stage;                  /**< at which it continues when it is woken */
    int rank;
    struct pcoll_fast_path path;
};

/** Offer the fast path to the engines of @p host. */
void pcs_fast_path_offer(struct pcoll_host *host);

/** @return 0, or -1 without memory; the rows are to be released in both cases */
int pcs_fast_rows_init(struct pcs_machine *machine);
void pcs_fast_rows_fini(struct pcs_fast_rows *rows);

/** Plan the steps of a new schedule. */
void pcs_step_plans_prepare(struct pcs_machine *machine, const struct pcs_fast_run *run);

/** @return the plan for the step that begins, which lasts until the rank's next step begins */
struct pcs_step_plan *pcs_step_plans_begin(struct pcs_machine *machine,
                                           const struct pcs_fast_run *run);

/** @return the plan for the step after it, or the current one if that is not known yet */
const struct pcs_step_plan *pcs_step_plans_next(const struct pcs_machine *machine,
                                                const struct pcs_fast_run *run);

#endif
