#include "sim/scenario/keys/kind_conflicts.h"

#include <string.h>

struct conflict {
    bool holds;
    const char *path;    /* of the stated key; NULL ends a list */
    const char *refused; /* the key that the check names, if it is another one */
};

static const char *find(const struct conflict *one, const struct pcs_node *root,
                        const char *refused)
{
    while (one->path && !(one->holds && pcs_node_at(root, one->path) &&
                          strcmp(one->refused ? one->refused : one->path, refused) == 0))
        one++;
    return one->path;
}

static const char *find_with_mechanism(const struct pcs_scenario *s, const struct pcs_node *root,
                                       const char *refused)
{
    const struct pcs_collective_spec *c = &s->collective;
    const bool is_mpi = c->kind == PCS_KIND_MPI;
    const struct conflict conflicts[] = {
        {is_mpi, "collective.buckets", NULL},
        {is_mpi, "collective.flush", NULL},
        {!is_mpi && pcs_schedule_is_of_smpi(c->schedule), "collective.schedule", NULL},
        {pcs_kind_has_servers(c->kind) || s->compute_limit_s < 0, "workload.compute_limit", NULL},
        {true, "barrier", NULL},
        {true, "barrier_steps", NULL},
        {.path = NULL},
    };

    return find(conflicts, root, refused);
}

static const char *find_with_defaults(const struct pcs_scenario *s, const struct pcs_node *root,
                                      const char *refused)
{
    const struct pcs_collective_spec *c = &s->collective;
    const bool has_own_late = !pcs_node_at(root, "collective.late");
    const bool has_own_average = !pcs_node_at(root, "collective.average");
    const bool skips =
        c->next_step == PCS_NEXT_STEP_NEWEST && !pcs_node_at(root, "collective.next_step");
    const bool has_local_steps = pcs_round_steps(c) > 1;
    const bool is_sparse = s->sparse.partial != PCS_SPARSITY_NONE;
    const bool trains = s->train.model != PCS_TRAIN_NONE;
    const struct conflict conflicts[] = {
        {s->compute_parts == 0, "workload.compute_limit", NULL},
        {has_own_late, "collective.max_staleness", NULL},
        {has_own_late && c->late != PCS_LATE_DROP, "collective.cancel", NULL},
        {has_own_average, "collective.outer", NULL},
        {has_own_average, "collective.flush", NULL},
        {has_own_average && c->average != PCS_AVERAGE_WEIGHTS && trains &&
             s->steps % pcs_round_steps(c) == 0,
         "collective.every", NULL},
        {!pcs_node_at(root, "collective.outer"), "collective.average", "collective.outer"},
        {is_sparse && has_local_steps && !pcs_node_at(root, "collective.every"),
         "collective.sparse", "collective.every"},
        {is_sparse && !pcs_node_at(root, "collective.overlap"), "collective.sparse",
         "collective.overlap"},
        {skips && has_local_steps, "collective.every", NULL},
        {skips && trains, "collective.average", NULL},
        {skips && c->result == PCS_RESULT_IN_ORDER, "collective.result", NULL},
        {skips && s->barrier, "barrier", "collective.next_step"},
        {skips && is_sparse, "collective.sparse", "collective.next_step"},
        {skips && trains && c->result != PCS_RESULT_CUMULATIVE, "collective.result",
         "collective.next_step"},
        {skips && c->model_sync_period > 0 && c->sync_period == 0, "collective.model_sync_period",
         "collective.next_step"},
        {.path = NULL},
    };

    return find(conflicts, root, refused);
}

const char *pcs_find_kind_conflict(const struct pcs_scenario *scenario, const struct pcs_node *root,
                                   const char *refused)
{
    const char *path = find_with_mechanism(scenario, root, refused);

    return path ? path : find_with_defaults(scenario, root, refused);
}
