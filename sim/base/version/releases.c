#include "sim/base/version/releases.h"

#include <stdio.h>

#include "sim/base/version/stored_format.h"

int pcs_release_of(const char *program)
{
    int major, minor, patch;

    if (sscanf(program, "%2d.%2d.%2d", &major, &minor, &patch) != 3 || major < 0 || minor < 0)
        return 0;
    return 10000 * major + 100 * minor + patch;
}

struct pcs_release_name pcs_release_name(int release)
{
    static const char *const rough[PCS_ROUGH_RELEASES] = {"1.4.0 to 1.7.5", "1.2.0 or earlier",
                                                          "1.3.0"};
    struct pcs_release_name name;

    if (release >= 0 && release < PCS_ROUGH_RELEASES)
        snprintf(name.text, sizeof name.text, "%s", rough[release]);
    else
        snprintf(name.text, sizeof name.text, PCS_RELEASE_FORM, PCS_RELEASE_PARTS(release));
    return name;
}
