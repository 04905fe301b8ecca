/*
 * The runs of a sweep, in order, each once, and what is known of them.
 *
 * Two combinations can be the same run: 64KiB and 65536, or a key that the kind does not use. The
 * first of them stands for both.
 */
#ifndef PCS_SWEEP_PLAN_H
#define PCS_SWEEP_PLAN_H

#include <stdio.h>

#include "sim/base/system/path.h"
#include "sim/base/text/dictionary.h"
#include "sim/run/launcher_options.h"
#include "sim/run/store/identity.h"
#include "sim/run/store/stored_run.h"
#include "sim/scenario/sweep_file/audit.h"
#include "sim/sweep/request.h"
#include "sim/sweep/spellings.h"

/** What the sweep folder holds for a run. */
struct pcs_run_state {
    char *text;    /**< fields of its summary.csv, or why it failed; NULL: it is missing; owned */
    int exit_code; /**< not 0: it failed */
    enum pcs_failure failure;
    enum pcs_simulator machine;
    int release;         /**< that stored it */
    long long time_us;   /**< of its latest row, as in struct pcs_stored_run */
    bool is_stale;       /**< another build stored it */
    bool has_folder;     /**< it was read from its result folder */
    bool has_other_data; /**< the run was also stored with data files that have changed since */
    char folder[32];     /**< the name of its result folder in runs/, even if outdated; or "" */
    bool has_alias;      /**< it was stored under another id than that of the planned run */
    char id[PCS_RUN_ID_LENGTH + 1]; /**< another id under which it was stored, or "" */
};

/** The runs that have one content id. Two copies of a data file give two runs the same. */
struct pcs_alias {
    struct pcs_planned_run **runs;
    size_t runs_n;
};

struct pcs_planned_run {
    char id[PCS_RUN_ID_LENGTH + 1];
    struct pcs_data_digest data;
    char content_id[PCS_RUN_ID_LENGTH + 1]; /**< "" without data files */
    struct pcs_policy_identity policy;
    enum pcs_simulator machine;
    bool is_default_machine, trains, has_barrier, has_policy;
    int cluster;         /**< its number in the plan */
    int simgrid_options; /**< likewise, on the machine smpi */
    uint64_t index;      /**< of its combination */
    uint64_t seed;
    double weight;       /**< its rough cost, for the display of progress */
    const char **values; /**< of the keys that vary */

    struct pcs_run_state stored;
    bool has_adopted_result; /**< its policy's digest is that of a finished run in the folder */
    bool is_selected;        /**< this command has to do it */
};

struct pcs_plan {
    const struct pcs_sweep *sweep; /**< NULL if the plan was read from a sweep folder */
    /** The keys that vary or name a policy. The values of all runs follow in this array. */
    const char **keys;
    int keys_n;
    bool is_machine_forced;
    bool has_policy;     /**< some run has one */
    bool writes_folders; /**< new runs get a result folder, as those with a policy always do */
    bool needs_folders;  /**< stored runs without one are repeated, too */
    struct pcs_planned_run *runs;
    size_t runs_n;
    size_t double_n;           /**< combinations that are no run of their own */
    uint64_t hash;             /**< of all ids in their order */
    struct pcs_dictionary ids; /**< numbered like the runs */
    struct pcs_alias *aliases;
    struct pcs_dictionary alias_ids; /**< numbered like the aliases */
    struct pcs_dictionary clusters;  /**< the distinct texts of clusters.h */
    struct pcs_dictionary labels;    /**< of the policies */
    struct pcs_dictionary inputs;    /**< of all runs, as in struct pcs_seed_files */
    struct pcs_dictionary read_files; /**< the paths of all data files */
    struct pcs_launcher_options launcher;
    struct pcs_dictionary simgrid_options; /**< what the launcher changes on each platform */
    struct pcs_sweep_audit audit;   /**< owns the values that differ from those in the file */
    struct pcs_spellings spellings; /**< owns the values that were typed in another way */
    int other_release;  /**< the newest with another model and results that the plan lacks; or 0 */
    bool has_own_model; /**< the folder has a run of today's model, of any sweep */
    bool is_of_earlier_model; /**< see earlier_plan.h */
    bool has_refused;   /**< a combination could not be planned */
    uint64_t refused_index; /**< or the sweep's count, if the fault is in no single one */
    bool has_valid;         /**< another one could */
    bool has_other_figures; /**< a repeated run has not given its stored figures */
    int signal;             /**< that interrupted the runs, or 0 */
};

/**
 * Load every combination and hash it; so all of them are checked. Blocks.
 *
 * @param sweep  borrowed as long as the plan is used
 * @param plan   to be released with pcs_plan_fini(), also after a failure
 * @return PCS_BAD_INPUT if a combination is bad or all are excluded; PCS_FAILED if the launcher's
 *         options cannot be read, or a platform file does not fit into memory
 */
enum pcs_status pcs_plan_make(const struct pcs_sweep *sweep,
                              const struct pcs_sweep_request *request, struct pcs_plan *plan,
                              struct pcs_error *error);
void pcs_plan_fini(struct pcs_plan *plan);

/** Load the scenario of a run, with the launcher's options. @return as pcs_sweep_scenario() */
int pcs_plan_scenario(const struct pcs_plan *plan, const struct pcs_planned_run *run,
                      struct pcs_scenario *scenario, struct pcs_error *error);

/** Allocate an empty plan's arrays. */
void pcs_plan_reserve(struct pcs_plan *plan, size_t runs_n, int keys_n);
/** Add runs[runs_n], whose id is set and new; the caller then fills its values. */
void pcs_plan_append(struct pcs_plan *plan);

/** @return the run with an id of PCS_RUN_ID_LENGTH characters, or NULL */
struct pcs_planned_run *pcs_plan_find(const struct pcs_plan *plan, const char *id);

/** Give a run an alias, unless that is empty or its id. */
void pcs_plan_add_alias(struct pcs_plan *plan, const char *id, struct pcs_planned_run *run);

/** @return the runs with this alias, or NULL */
struct pcs_alias *pcs_plan_find_alias(const struct pcs_plan *plan, const char *id);

/** @return the run that any text names, as its id, its content id or pcs_plan_stored_id(); or NULL
 */
const struct pcs_planned_run *pcs_plan_find_stored(const struct pcs_plan *plan, const char *id);

/** @return the position of a key among those that vary, or -1 */
int pcs_plan_find_key(const struct pcs_plan *plan, const char *key);

/** @return the path of a run's result folder in the sweep folder @p folder */
struct pcs_file_path pcs_plan_run_folder(const struct pcs_planned_run *run, const char *folder);

/** @return a text that begins with the id that the user sees. A moved run keeps its first id. */
static inline const char *pcs_plan_stored_id(const struct pcs_planned_run *run)
{
    if (run->stored.text && run->stored.has_alias && !run->stored.has_folder)
        return run->stored.id;
    return *run->stored.folder ? run->stored.folder : run->id;
}

/** @return whether a stored run is to be repeated for its result folder, or for its decisions */
static inline bool pcs_plan_lacks_folder(const struct pcs_plan *plan,
                                         const struct pcs_planned_run *run)
{
    return (plan->needs_folders || (run->has_policy && plan->sweep->policy_file)) &&
           !run->stored.has_folder;
}

static inline bool pcs_plan_is_done(const struct pcs_planned_run *run)
{
    return run->stored.text && run->stored.exit_code == 0;
}

#endif
