/*
 * How a sweep is to be run. The members correspond to the options of `pcollsim sweep`.
 *
 * A function of sim/sweep that returns a status other than PCS_OK has filled its error.
 */
#ifndef PCS_SWEEP_REQUEST_H
#define PCS_SWEEP_REQUEST_H

#include "sim/base/text/notice.h"
#include "sim/run/batch.h"
#include "sim/run/simulate.h"
#include "sim/scenario/sweep_file/sweep.h"

/** The I-th part of N: of each N runs in order, the I-th. */
struct pcs_sweep_part {
    int i, n; /**< 1 <= i <= n <= PCS_SWEEP_PARTS_MAX */
};
#define PCS_SWEEP_PARTS_MAX 1000000

static inline bool pcs_sweep_part_has(struct pcs_sweep_part part, size_t run)
{
    return run % (size_t)part.n == (size_t)part.i - 1;
}

enum pcs_sweep_engine { PCS_ENGINE_LOCAL, PCS_ENGINE_SLURM, PCS_ENGINES };

/** All texts are borrowed. NULL and 0 select the default, except in `path` and `part`. */
struct pcs_sweep_request {
    const char *path; /**< of the sweep file, or with a variation also of a scenario */
    struct pcs_variation variation;
    const char *folder;
    const char *const *overrides; /**< "KEY=VALUE" for all runs */
    int overrides_n;
    const char *policy_file; /**< absolute; from --policy or the variable */
    bool is_machine_forced;
    enum pcs_simulator machine; /**< of all runs, if it is forced */
    struct pcs_sweep_part part;
    bool retry, redo_stale, keep_runs, dry_run;
    bool uses_stored_launcher; /**< plan with the launcher's options that the folder records */
    bool allows_any_size;      /**< there is no limit on the number of combinations */
    bool wants_forecast;       /**< announce a slow sweep and large traces */
    uint64_t jobs, memory_bytes;
    double time_limit_s;

    enum pcs_sweep_engine engine;
    const char *partition, *account, *time;
    uint64_t chunk, throttle;
    bool wait;

    struct pcs_notices notices;
    struct pcs_batch_display display;
};

/** Take the Slurm options that the request lacks from the sweep file, whose texts it then borrows.
 */
enum pcs_status pcs_sweep_request_complete(struct pcs_sweep_request *request,
                                           const struct pcs_sweep *sweep, struct pcs_error *error);

/** Give the sweep the request's overrides. */
enum pcs_status pcs_sweep_request_apply(const struct pcs_sweep_request *request,
                                        struct pcs_sweep *sweep, struct pcs_error *error);

#endif
