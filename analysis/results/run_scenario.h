/*
 * The scenario of a stored run, with the types of its keys.
 *
 * A result folder stores it whole, and so does a sweep folder. A lone table or a recording tells
 * only some keys. A key that is missing there does not have its default; it is unknown, and zero.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_SCENARIO_H
#define PCS_ANALYSIS_RESULTS_RUN_SCENARIO_H

#include "analysis/results/run.h"
#include "sim/scenario/inspect.h"

enum pcs_knowledge {
    PCS_KNOWS_CELLS,   /**< only what the run's row or recording says */
    PCS_KNOWS_CLUSTER, /**< also the platform and the costs, as earlier sweep folders store them */
    PCS_KNOWS_ALL,
};

/** The seeds of a setting share one, whose own seed means nothing. */
struct pcs_run_scenario {
    struct pcs_scenario values; /**< as sim/scenario/inspect.h describes them */
    enum pcs_knowledge knowledge;
    char *text;                /**< that was stored, in YAML; or NULL */
    struct pcs_yaml_keys keys; /**< of that text, if it is from a sweep folder */
    int users;
};

/** @param root  the marked tree of @p text, which is changed @return a scenario with one user */
struct pcs_run_scenario *pcs_run_scenario_create(struct pcs_document *document,
                                                 struct pcs_node *root, const char *text);

/** Add or remove a user. Both accept NULL. */
struct pcs_run_scenario *pcs_run_scenario_use(struct pcs_run_scenario *scenario);
void pcs_run_scenario_release(struct pcs_run_scenario *scenario);

/** Unless the run's scenario is whole, add what its cells say. */
void pcs_run_read_cells(struct pcs_run *run);

/** @return the values that are known; never NULL */
const struct pcs_scenario *pcs_run_values(const struct pcs_run *run);

static inline enum pcs_knowledge pcs_run_knowledge(const struct pcs_run *run)
{
    return run->scenario ? run->scenario->knowledge : PCS_KNOWS_CELLS;
}

/** @return whether a key has been read, as opposed to being unknown or an omitted default */
static inline bool pcs_run_states(const struct pcs_run *run, const char *key)
{
    return !pcs_is_default(pcs_run_values(run), key);
}

/** @return the text of a cell, or of a key inside one; NULL if the run has none */
const char *pcs_run_cell(const struct pcs_run *run, const char *key);

/**
 * @param host_ranks  on the fullest host; 0: as many as platform.ranks_per_node allows
 * @return whether @p key is a cost that follows the ranks on a host, and has its default for them
 */
bool pcs_run_has_host_cost(const struct pcs_run *run, const char *key, int host_ranks);

/** @return whether the key has such a default for any number of ranks */
bool pcs_run_has_any_host_cost(const struct pcs_run *run, const char *key);

/** A run with a policy is of no kind of the table; see run_policy.h. */
bool pcs_run_is_of_kind(const struct pcs_run *run, enum pcs_kind kind);

/** @return whether a step receives the sum of the step before it, so that round 0 is empty */
static inline bool pcs_run_is_pipelined(const struct pcs_run *run)
{
    return pcs_run_is_of_kind(run, PCS_KIND_PIPE_SGD);
}

/** @return whether the run's rule is known to let ranks skip steps */
static inline bool pcs_run_may_skip(const struct pcs_run *run)
{
    return run->summary.figures.skipped > 0 ||
           pcs_run_values(run)->collective.next_step == PCS_NEXT_STEP_NEWEST;
}

/** @return whether some of the run's steps are known to have no round */
bool pcs_run_has_local_steps(const struct pcs_run *run);

#endif
