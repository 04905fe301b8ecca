#include "sim/migrate/releases.h"

#include <stdio.h>

#include "sim/base/version/stored_format.h"

/* From here on, the column network_revision holds the model. */
#define FIRST_STATED_MODEL 20000
/* The releases from this one to 1.7.5 give equal results. Each earlier one has its own. */
#define LAST_UNSTATED_MODEL 10701

enum { SOME_1_X, UP_TO_1_2, ONLY_1_3, ROUGHLY_KNOWN };

int pcs_release_of(const char *program)
{
    int major, minor, patch;

    if (sscanf(program, "%2d.%2d.%2d", &major, &minor, &patch) != 3 || major < 0 || minor < 0)
        return 0;
    return 10000 * major + 100 * minor + patch;
}

int pcs_release_model(int release, int64_t network_revision, int64_t metrics_revision)
{
    if (network_revision >= FIRST_STATED_MODEL)
        return network_revision < INT32_MAX ? (int)network_revision : INT32_MAX;
    if (release >= ROUGHLY_KNOWN && release < FIRST_STATED_MODEL)
        return release < LAST_UNSTATED_MODEL ? release : LAST_UNSTATED_MODEL;
    return network_revision < 0 ? UP_TO_1_2 : metrics_revision < 0 ? ONLY_1_3 : SOME_1_X;
}

struct pcs_release_name pcs_release_name(int release)
{
    static const char *const rough[ROUGHLY_KNOWN] = {"1.4.0 to 1.7.5", "1.2.0 or earlier", "1.3.0"};
    struct pcs_release_name name;

    if (release >= 0 && release < ROUGHLY_KNOWN)
        snprintf(name.text, sizeof name.text, "%s", rough[release]);
    else
        snprintf(name.text, sizeof name.text, PCS_RELEASE_FORM, PCS_RELEASE_PARTS(release));
    return name;
}
