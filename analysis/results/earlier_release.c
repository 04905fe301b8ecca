#include "analysis/results/earlier_release.h"

#include "analysis/results/run_scenario.h"
#include "sim/base/system/path.h"
#include "sim/base/text/compare.h"
#include "sim/base/version/result_names.h"
#include "sim/base/version/stored_format.h"
#include "sim/migrate/rows.h"
#include "sim/migrate/scenario.h"
#include "sim/scenario/manifest.h"

/* Without its manifest, a stored scenario shows only that it is older than today's format. */
static bool has_older_scenario(const char *folder)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_error ignored;
    const struct pcs_node *read =
        pcs_document_read(&document, pcs_path("%s/" PCS_SCENARIO_YAML, folder).text, &ignored);
    const struct pcs_node *migrated = read;

    return read && read->kind == PCS_NODE_MAPPING &&
           pcs_migrate_stored(&document, &migrated, NULL, false, &ignored) == 0 && migrated != read;
}

struct pcs_release_name pcs_earlier_release(const char *folder)
{
    [[gnu::cleanup(pcs_manifest_fini)]] struct pcs_manifest manifest;
    struct pcs_error ignored;

    (void)pcs_manifest_read(folder, &manifest, &ignored);
    const int release = manifest.is_ours ? pcs_release_of(manifest.program) : 0;
    if (release > 0 && release < PCS_MODEL_RELEASE)
        return pcs_release_name(release);
    if (release == 0 && has_older_scenario(folder))
        return (struct pcs_release_name){PCS_RELEASES_WITHOUT_FORMAT};
    return (struct pcs_release_name){""};
}

int pcs_run_model_release(const struct pcs_run *run)
{
    return pcs_run_has_model_release(run)
               ? pcs_release_model(run->release, run->summary.network_revision,
                                   run->summary.metrics_revision)
               : PCS_MODEL_RELEASE;
}

uint32_t pcs_run_first_limited_step(const struct pcs_run *run)
{
    return pcs_run_values(run)->compute_limit_s == PCS_LIMIT_AUTO &&
                   run->release < PCS_FIRST_EARLY_LIMIT_RELEASE &&
                   run->summary.network_revision < PCS_FIRST_EARLY_LIMIT_RELEASE
               ? PCS_LIMIT_WARMUP
               : 0;
}

const char *pcs_report_key(const struct pcs_run *run, const char *key)
{
    const char *text = pcs_yaml_text(&run->cells, key, NULL);
    char path[128];

    if (text)
        return text;
    const char *section = pcs_starts_with(key, "collective.") ? "" : "collective.";
    if (strlen(section) + strlen(key) >= sizeof path)
        return NULL; /* No key of that section is so long. */
    stpcpy(stpcpy(path, section), key);
    text = *section ? pcs_yaml_text(&run->cells, path, NULL) : NULL;
    return text ? text : pcs_migrate_quorum_key(&run->cells, path);
}

bool pcs_run_has_former_metrics(const struct pcs_run *run)
{
    return run->summary.metrics_revision < PCS_FIRST_METRICS_REVISION;
}
