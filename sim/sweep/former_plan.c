#include "sim/sweep/former_plan.h"

#include "sim/migrate/former_defaults.h"
#include "sim/migrate/former_ids.h"
#include "sim/migrate/scenario.h"
#include "sim/sweep/lookup.h"

static size_t count_found(const struct pcs_plan *plan, const char *id)
{
    size_t n = id && pcs_plan_find_stored(plan, id);

    for (size_t i = 0; !id && i < plan->runs_n; i++)
        n += plan->runs[i].stored.text != NULL;
    return n;
}

/* A sweep that is refused with these defaults has no runs with them. */
static enum pcs_status make_plan(struct pcs_former_plan *former, const struct pcs_sweep *sweep,
                                 const struct pcs_former_ids *ids,
                                 const struct pcs_sweep_request *request, struct pcs_error *error)
{
    pcs_plan_fini(&former->plan);
    former->sweep = *sweep;
    former->sweep.former_ids = ids;
    former->sweep.policy_file = NULL; /* The runs have the digest that they were stored with. */
    former->sweep.former_defaults &= ~pcs_former_default_of(PCS_FORMER_RIVALS);
    if (pcs_former_ids_are_before_2(ids)) {
        former->sweep.former_defaults = PCS_ALL_FORMER_DEFAULTS;
        if (pcs_migrate_state_format(&former->document, &former->sweep.base.file, ids->format,
                                     error) < 0)
            return PCS_FAILED;
    }
    const enum pcs_status status = pcs_plan_make(&former->sweep, request, &former->plan, error);
    if (status == PCS_OK)
        return request->folder ? pcs_lookup_runs(&former->plan, request->folder, error) : PCS_OK;
    pcs_plan_fini(&former->plan);
    return error->failure == PCS_FAILURE_MEMORY ? PCS_FAILED : PCS_OK;
}

enum pcs_status pcs_former_plan_find(struct pcs_former_plan *former, const struct pcs_plan *plan,
                                     const struct pcs_sweep_request *request, const char *id,
                                     struct pcs_error *error)
{
    struct pcs_sweep_request silent = *request;
    const struct pcs_former_ids *best = NULL;
    enum pcs_status status = PCS_OK;
    size_t most = 0;

    if (count_found(plan, id) > 0 || !(id || plan->other_release))
        return PCS_OK;
    silent.notices = (struct pcs_notices){.receive = NULL};
    silent.uses_stored_launcher = request->folder;
    for (const struct pcs_former_ids *ids = pcs_former_ids;
         status == PCS_OK && (ids->model || ids->format); ids++) {
        status = make_plan(former, plan->sweep, ids, &silent, error);
        const size_t n = count_found(&former->plan, id);
        best = n > most ? ids : best;
        most = n > most ? n : most;
    }
    pcs_plan_fini(&former->plan);
    if (status == PCS_OK && best)
        status = make_plan(former, plan->sweep, best, &silent, error);
    if (status == PCS_OK && best)
        pcs_spellings_restore(&former->plan, request);
    return status;
}

void pcs_former_plan_fini(struct pcs_former_plan *former)
{
    pcs_plan_fini(&former->plan);
    pcs_document_fini(&former->document);
}
