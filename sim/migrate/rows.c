#include "sim/migrate/rows.h"

#include <string.h>

const char *pcs_migrate_quorum_key(const struct pcs_yaml_keys *keys, const char *path)
{
    const char *drawn = pcs_yaml_text(keys, "collective.drawn", NULL);
    const char *arrivals = pcs_yaml_text(keys, "collective.arrivals", NULL);
    const char *candidates = pcs_yaml_text(keys, "collective.candidates", NULL);
    const char *trigger = pcs_yaml_text(keys, "collective.trigger", NULL);

    if (strcmp(path, "collective.drawn") == 0)
        return candidates;
    if (strcmp(path, "collective.candidates") == 0)
        return drawn;
    if (strcmp(path, "collective.arrivals") == 0 && trigger)
        return strcmp(trigger, "last") == 0 ? candidates : "1";
    if (strcmp(path, "collective.trigger") == 0 && drawn && arrivals)
        return strcmp(arrivals, "1") == 0 ? "first" : strcmp(arrivals, drawn) == 0 ? "last" : NULL;
    return NULL;
}
