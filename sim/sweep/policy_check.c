#include "sim/sweep/policy_check.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "sim/base/text/allocate.h"
#include "sim/base/version/result_names.h"
#include "sim/sweep/local.h"
#include "sim/sweep/lookup.h"
#include "sim/sweep/results.h"
#include "sim/sweep/unfinished.h"

constexpr int SAMPLE_MAX = 10;

static bool is_stored(const struct pcs_planned_run *run)
{
    return run->has_policy && pcs_plan_is_done(run) && run->stored.has_folder;
}

/* The oldest runs are the likeliest to be outdated. Ids are hashes, so they scatter the rest. */
static int compare_ages(const void *left, const void *right)
{
    const struct pcs_planned_run *a = left, *b = right;

    if (a->stored.time_us != b->stored.time_us)
        return a->stored.time_us < b->stored.time_us ? -1 : 1;
    return strcmp(a->id, b->id);
}

/** Select a run of each label, setting and earlier command, and more until a tenth is selected. */
static void select_sample(struct pcs_plan *kept, size_t most)
{
    const int label = pcs_plan_find_key(kept, PCS_POLICY_KEY);
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary seen = {};
    size_t n = 0;

    qsort(kept->runs, kept->runs_n, sizeof *kept->runs, compare_ages);
    for (int pass = 0; pass < 4; pass++) {
        for (struct pcs_planned_run *run = kept->runs; run < kept->runs + kept->runs_n; run++) {
            const int known = seen.n;
            const long long class[] = {pass, pass == 1 ? run->cluster : run->stored.time_us};
            const int number = pass == 0 ? pcs_dictionary_add_text(&seen, run->values[label])
                                         : pcs_dictionary_add(&seen, class, sizeof class);
            if ((pass < 3 ? number == known : 10 * n < kept->runs_n) && n < most &&
                !run->is_selected) {
                run->is_selected = true;
                n++;
            }
        }
    }
}

/* A result folder without its summary counts as missing, and so does its row. The first part to
   start withdraws the runs of all parts. Later ones might discard new runs, so they leave them. */
static enum pcs_status withdraw(struct pcs_plan *plan, const struct pcs_sweep_request *request,
                                struct pcs_error *error)
{
    const char *folder = request->folder;
    const bool is_first = !pcs_sweep_is_unfinished(folder);

    if (pcs_results_keep(plan, folder, &request->notices, error) != PCS_OK ||
        pcs_sweep_mark_unfinished(plan, folder, &request->notices, error) != PCS_OK)
        return PCS_FAILED;
    pcs_notify(&request->notices,
               "the policy no longer gives the stored figures, so its runs count as missing%s",
               is_first && request->part.n > 1 ? " in all parts" : "");
    for (size_t i = 0; i < plan->runs_n; i++) {
        const struct pcs_file_path summary =
            pcs_result_file_path(pcs_plan_run_folder(&plan->runs[i], folder).text, PCS_SUMMARY_CSV);
        if (is_stored(&plan->runs[i]) && (is_first || pcs_sweep_part_has(request->part, i)) &&
            unlink(summary.text) < 0 && errno != ENOENT)
            return PCS_FAIL_SYSTEM(error, "cannot remove %s", summary.text);
    }
    return PCS_OK;
}

enum pcs_status pcs_policy_check_runs(struct pcs_plan *plan,
                                      const struct pcs_sweep_request *request,
                                      const struct pcs_sweep_lock *lock, struct pcs_error *error)
{
    struct pcs_plan kept = *plan; /* It borrows all but the array of runs. */
    const bool checks_all = request->part.i == 1 && !pcs_sweep_is_unfinished(request->folder);

    kept.runs = NULL;
    kept.runs_n = 0;
    pcs_lookup_select(plan, request);
    for (size_t i = 0; plan->sweep->policy_file && i < plan->runs_n; i++) {
        if (is_stored(&plan->runs[i]) && !plan->runs[i].is_selected &&
            (checks_all || pcs_sweep_part_has(request->part, i)))
            *PCS_PUSH(kept.runs, kept.runs_n) = plan->runs[i];
    }
    if (kept.runs_n == 0)
        return PCS_OK;
    select_sample(&kept,
                  request->part.i == 1 ? (size_t)MAX(1, SAMPLE_MAX + 1 - request->part.n) : 1);
    enum pcs_status status = pcs_sweep_run_local(&kept, request, NULL, error);
    plan->signal = kept.signal;
    free(kept.runs);
    pcs_sweep_lock_results(lock);
    if (status == PCS_OK && kept.has_other_figures)
        status = withdraw(plan, request, error);
    if (status == PCS_OK)
        status = pcs_lookup_runs(plan, request->folder, error);
    pcs_sweep_unlock_results(lock);
    return status;
}
