/*
 * The built-in machine's fast path (sim/pcoll/net/fast_path.h). fast_path.c runs the steps, and
 * fast_plans.c keeps what they need in every round.
 */
#ifndef PCS_BUILT_IN_FAST_PATH_H
#define PCS_BUILT_IN_FAST_PATH_H

#include "sim/machine/built_in/traffic.h"
#include "sim/pcoll/net/fast_path.h"

struct pcs_machine;

/** A step with the way of its block. A struct pcs_course follows it. */
struct pcs_plan {
    struct pcoll_fast_step step;
    struct pcoll_inbox *destination; /**< the receiver's inbox; NULL if it is not known */
};

static inline struct pcs_course *pcs_plan_course(struct pcs_plan *plan)
{
    return (void *)(plan + 1);
}

/** Row i holds the plans of all ranks for step i. Ranks are mostly at the same few steps, so only a
 *  few rows are in the cache at a time. A row is allocated when it is first needed. */
struct pcs_plans {
    char *rows[PCOLL_FAST_STEPS];
    size_t stride; /**< from one rank's plan to the next */
};

/** The steps that the machine runs in the place of a rank's application or helper. */
struct pcs_fast_run {
    _Alignas(PCS_CACHE_LINE) struct pcs_stand_in stand_in; /**< first: it leads to its run */
    struct pcs_plan *plan;                                 /**< of the step in progress */
    struct pcs_parcel *parcel;                             /**< that this step sends */
    struct pcoll_transfer departure;                       /**< of that parcel */
    int stage;                                             /**< of that step: fast_path.c */
    int rank;
    struct pcoll_fast_path task;
};

/** Offer the fast path to the engines of @p host. */
void pcs_fast_path_offer(struct pcoll_host *host);

/** Plan the steps of a new schedule. @return false without memory */
bool pcs_plans_prepare(struct pcs_machine *machine, const struct pcs_fast_run *run);

/** @return the plan for the step in progress, which lasts until the rank's next step begins */
struct pcs_plan *pcs_plans_current(struct pcs_machine *machine, const struct pcs_fast_run *run);

/** @return the plan for the step after it, or the current one if that is not known yet */
const struct pcs_plan *pcs_plans_next(const struct pcs_plans *plans,
                                      const struct pcs_fast_run *run);

void pcs_plans_fini(struct pcs_plans *plans);

#endif
