#include "sim/studies/sweep/former_plan.h"

#include "sim/migrate/former_ids.h"
#include "sim/migrate/scenario.h"
#include "sim/studies/sweep/lookup.h"
#include "sim/studies/sweep/stored_machine.h"

struct search {
    struct pcs_sweep *sweep;
    const struct pcs_node *file; /* its scenario with today's defaults */
    struct pcs_sweep_request request;
    const char *id;
    struct pcs_error *error;
};

static enum pcs_status count_found(const struct search *search, struct pcs_plan *plan, size_t *n)
{
    const char *folder = search->request.folder;
    const enum pcs_status status = folder ? pcs_lookup_runs(plan, folder, search->error) : PCS_OK;

    *n = search->id && pcs_plan_find_stored(plan, search->id);
    for (size_t i = 0; !search->id && i < plan->runs_n; i++)
        *n += plan->runs[i].stored.text != NULL;
    return status;
}

/** @param ids  NULL for today's */
static enum pcs_status select_ids(const struct search *search, const struct pcs_former_ids *ids)
{
    struct pcs_sweep *sweep = search->sweep;

    sweep->former_ids = ids;
    sweep->base.file = search->file;
    if (ids && pcs_migrate_state_format(&sweep->document, &sweep->base.file, ids->format,
                                        search->error) < 0)
        return PCS_FAILED;
    return PCS_OK;
}

/* A sweep that is refused with these defaults has no runs with them. */
static enum pcs_status try_ids(const struct search *search, const struct pcs_former_ids *ids,
                               struct pcs_plan *plan, size_t *n)
{
    enum pcs_status status = select_ids(search, ids);

    *n = 0;
    if (status == PCS_OK)
        status = pcs_plan_make(search->sweep, &search->request, plan, search->error);
    if (status == PCS_BAD_INPUT)
        return PCS_OK;
    return status == PCS_OK ? count_found(search, plan, n) : status;
}

/* The default machine may have been another one. */
static enum pcs_status use_stored_machine(struct pcs_sweep_request *request,
                                          struct pcs_error *error)
{
    enum pcs_simulator machine = PCS_SIMULATORS;
    const enum pcs_status status = request->is_machine_forced || !request->folder
                                       ? PCS_OK
                                       : pcs_stored_machine_find(request->folder, &machine, error);

    if (machine != PCS_SIMULATORS) {
        request->machine = machine;
        request->is_machine_forced = true;
    }
    return status;
}

enum pcs_status pcs_former_plan_choose(struct pcs_sweep *sweep,
                                       const struct pcs_sweep_request *request, const char *id,
                                       struct pcs_plan *plan, struct pcs_error *error)
{
    struct search search = {sweep, sweep->base.file, *request, id, error};
    const struct pcs_former_ids *best = NULL;
    size_t most;
    enum pcs_status status = count_found(&search, plan, &most);

    if (status != PCS_OK || most > 0 || !(id || plan->other_release))
        return status;
    search.request.notices = (struct pcs_notices){.receive = NULL};
    search.request.uses_stored_launcher = request->folder;
    status = use_stored_machine(&search.request, error);
    for (const struct pcs_former_ids *ids = pcs_former_ids; status == PCS_OK && ids->format;
         ids++) {
        struct pcs_plan former = {.sweep = NULL};
        size_t n;
        status = try_ids(&search, ids, &former, &n);
        if (status == PCS_OK && n > most) {
            pcs_plan_fini(plan);
            *plan = former;
            best = ids;
            most = n;
        } else {
            pcs_plan_fini(&former);
        }
    }
    return status == PCS_OK ? select_ids(&search, best) : status;
}
