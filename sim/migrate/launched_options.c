#include "sim/migrate/launched_options.h"

#include <stdlib.h>
#include <string.h>

#include "platforms/simgrid/simgrid_options.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/version/result_names.h"

#define PREFIX " --cfg="

static void add_options_of(const char *line, struct pcs_words *options)
{
    struct pcs_string word = {0};

    for (const char *at = line; (at = strstr(at, PREFIX));) {
        at += strlen(PREFIX);
        pcs_string_set(&word, "%.*s", (int)strcspn(at, " "), at);
        pcs_simgrid_options_add(options, pcs_string_text(&word));
    }
    options->failed |= pcs_string_fini(&word) < 0;
}

/* A platform file can be large, so it is read only if some option may repeat its settings. */
static int add_effective(const char *folder, const struct pcs_words *options,
                         struct pcs_yaml_keys *scenario, struct pcs_error *error)
{
    struct pcs_words config = {0};
    char *text = pcs_simgrid_options_join_stored(options, &config);
    int rc = 0;

    if (text && *text && pcs_path_has(folder, PCS_PLATFORM_XML)) {
        rc =
            pcs_simgrid_options_read(pcs_path("%s/" PCS_PLATFORM_XML, folder).text, &config, error);
        free(text);
        text = pcs_simgrid_options_join_stored(options, &config);
    }
    if (rc == 0 &&
        (!text || (*text && pcs_yaml_keys_add(scenario, PCS_SIMGRID_OPTIONS_KEY, text) < 0)))
        rc = pcs_error_set(error, "%s: out of memory", folder);
    free(text);
    pcs_words_fini(&config);
    return rc;
}

int pcs_launched_options_add(const char *folder, const struct pcs_yaml_keys *manifest,
                             struct pcs_yaml_keys *scenario, struct pcs_error *error)
{
    struct pcs_words options = {0};

    if (pcs_yaml_find(scenario, PCS_SIMGRID_OPTIONS_KEY))
        return 0;
    add_options_of(pcs_yaml_text(manifest, "smpirun", ""), &options);
    const int rc = add_effective(folder, &options, scenario, error);
    pcs_words_fini(&options);
    return rc;
}
