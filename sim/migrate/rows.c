#include "sim/migrate/rows.h"

#include <string.h>

#include "sim/base/version/releases.h"

/* From here on, the column network_revision holds the model. */
#define FIRST_STATED_MODEL 20000
/* The releases from this one to 1.7.5 give equal results. Each earlier one has its own. */
#define LAST_UNSTATED_MODEL 10701

int pcs_release_model(int release, int64_t network_revision, int64_t metrics_revision)
{
    if (network_revision >= FIRST_STATED_MODEL)
        return network_revision < INT32_MAX ? (int)network_revision : INT32_MAX;
    if (release >= PCS_ROUGH_RELEASES && release < FIRST_STATED_MODEL)
        return release < LAST_UNSTATED_MODEL ? release : LAST_UNSTATED_MODEL;
    if (network_revision < 0)
        return PCS_RELEASE_UP_TO_1_2;
    return metrics_revision < 0 ? PCS_RELEASE_1_3 : PCS_SOME_RELEASE_1;
}

const char *pcs_migrate_quorum_key(const struct pcs_yaml_keys *keys, const char *path)
{
    if (strcmp(path, "collective.drawn") == 0)
        return pcs_yaml_text(keys, "collective.candidates", NULL);
    if (strcmp(path, "collective.arrivals") != 0)
        return NULL;
    const char *trigger = pcs_yaml_text(keys, "collective.trigger", NULL);
    if (!trigger)
        return NULL;
    return strcmp(trigger, "last") == 0 ? pcs_yaml_text(keys, "collective.candidates", NULL) : "1";
}
