#include "analysis/results/run_policy.h"

#include "analysis/results/run_scenario.h"
#include "sim/base/text/allocate.h"

const char *pcs_run_policy_label(const struct pcs_run *run)
{
    const char *label = pcs_run_values(run)->collective.policy;

    label = label ? label : pcs_run_cell(run, PCS_POLICY_KEY);
    return label && strcmp(label, PCS_NO_POLICY) != 0 ? label : NULL;
}

/* A summary.csv alone has no label, but it has the caveat. */
void pcs_run_mark_policy(struct pcs_run *run)
{
    if (pcs_run_policy_label(run))
        run->caveats |= PCS_CAVEAT_BIT(PCS_CAVEAT_FREE_VIEW);
    if (!(run->caveats & PCS_CAVEAT_BIT(PCS_CAVEAT_FREE_VIEW)))
        return;
    [[gnu::cleanup(pcs_free)]] char *kind = pcs_text_format("%s+policy", run->summary.kind);
    pcs_yaml_keys_set(&run->cells, "collective.kind", kind);
    run->summary.kind = pcs_yaml_text(&run->cells, "collective.kind", "");
    *run->data_values = '\0';
    memcpy(run->data_bytes, run->policy.other_data, sizeof run->data_bytes);
    if (*run->policy.digest)
        pcs_yaml_keys_set(&run->cells, PCS_POLICY_DIGEST_KEY, run->policy.digest);
}
