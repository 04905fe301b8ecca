/*
 * The metrics of a log, sorted by what they mean for a rank's own time.
 */
#ifndef PCS_WORKLOADS_IMPORT_LOGS_KINDS_H
#define PCS_WORKLOADS_IMPORT_LOGS_KINDS_H

#include "workloads/import/logs/sums.h"

/** Differences below this share of a step do not count; compare advises no smaller gain either. */
#define PCS_SAME_SHARE 0.05

/** Sets of the metrics that most steps have. */
struct pcs_kinds {
    uint64_t wholes, data, compute, passes, unknown, blocked;
    uint64_t waits;    /**< unknown ones whose names say that the rank waits, but not for what */
    uint64_t phases;   /**< 0 unless they have the compute time or both passes */
    uint64_t overlaps; /**< further phases, which may be parts of those */
    uint64_t all;      /**< both of these, but without passes beside a compute time */
};

struct pcs_kinds pcs_logs_find_kinds(const struct pcs_logs *logs);

/** @return the set with only the longest metric of @p set */
uint64_t pcs_logs_find_longest(const struct pcs_logs *logs, uint64_t set);

/** @return whether the phases include the compute time or both passes */
bool pcs_logs_cover_step(const struct pcs_logs *logs, uint64_t phases);

/** Correct the roles that depend on other metrics. A name such as bwd_comm times the backward pass
 *  with its waiting, unless another metric times that pass. A "step" that is far shorter than the
 *  passes is the optimizer's, as in DeepSpeed. @return the metrics of the first kind */
uint64_t pcs_logs_correct_roles(struct pcs_logs *logs);

/** @return by how much @p work misses the step: on some rank beside the collective, or else on the
 *          slowest rank in some step; 0 if the log has neither */
double pcs_logs_misfit(const struct pcs_logs *logs, const struct pcs_kinds *k, uint64_t work);

/** @return the phases with which the compute time rises, so that they seem to be parts of it */
uint64_t pcs_logs_find_nested(const struct pcs_logs *logs, const struct pcs_kinds *k);

/** @return whether the collective runs inside the backward pass, as under DDP */
bool pcs_logs_pass_holds_collective(const struct pcs_logs *logs, const struct pcs_kinds *k);

/** @return whether the times in @p blocked differ between ranks, and not as @p own explains */
bool pcs_logs_contradict(const struct pcs_logs *logs, struct pcs_sum own, uint64_t blocked);

/** @return why @p own cannot be the own time, as words that follow its name; or NULL */
const char *pcs_logs_find_fault(const struct pcs_logs *logs, const struct pcs_kinds *k,
                                struct pcs_sum own);

/* ---- even_steps.c ---- */

/** @return the sum of phases that the collective mirrors best, or nothing */
struct pcs_sum pcs_logs_confirm_phases(const struct pcs_logs *logs, const struct pcs_kinds *k);

/** @return the whole step less the collective, or nothing */
struct pcs_sum pcs_logs_subtract_collective(const struct pcs_logs *logs, const struct pcs_kinds *k);

/** Give a timer of unknown meaning the role of a collective if its values show that it is one. */
void pcs_logs_recognize_waiting(struct pcs_logs *logs);

/* ---- refusals.c: each names the metrics of @p subject, and returns -1 ---- */

/** Refuse a log that has several readings, and offer the options that choose among them. */
int pcs_logs_refuse_readings(struct pcs_logs *logs, uint64_t subject, const char *fact);

/** Refuse a log that probably lacks the own times, and offer `own`. Returns 0 under
 * --times-are-compute. */
int pcs_logs_suspect(const struct pcs_logs *logs, uint64_t subject, const char *fact);

#endif
