#include "sim/migrate/settings.h"

#include <fnmatch.h>
#include <stdcountof.h>
#include <stdlib.h>

#include "platforms/simgrid/simgrid_options.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/text/words.h"
#include "sim/migrate/former_defaults.h"
#include "sim/migrate/rows.h"
#include "sim/migrate/scenario.h"

/* Release 1 omitted these, also if they were stated. */
static bool was_omitted(const char *path, const char *value)
{
    static const struct {
        const char *pattern, *value;
    } keys[] = {{"collective.in_place", "false"},
                {"gradients.lead_in", "0"},
                {"workload.skip_times", "false"},
                {"*.copies", "shifted"}};

    for (size_t i = 0; i < countof(keys); i++) {
        if (fnmatch(keys[i].pattern, path, 0) == 0 && strcmp(value, keys[i].value) == 0)
            return true;
    }
    return false;
}

static bool is_ignored(const char *path, const char *value, const struct pcs_setting_rules *rules)
{
    if (strcmp(path, "format") == 0 || (rules->is_of_release_1 && was_omitted(path, value)))
        return true;
    if (rules->is_stated(rules->sweep, path))
        return false;
    if (strcmp(path, "workload.compute_parts") == 0)
        return rules->shares_parts;
    return rules->is_of_release_1 && pcs_has_former_default(path);
}

/* Earlier releases listed the full update, which needs no option today. */
static void add_options(const char *value, struct pcs_words *lines)
{
    [[gnu::cleanup(pcs_free)]] char *options = pcs_text_copy(value);
    char *rest;

    for (char *one = strtok_r(options, " ", &rest); one; one = strtok_r(nullptr, " ", &rest)) {
        if (strcmp(one, PCS_SIMGRID_FULL_UPDATE) != 0)
            pcs_words_add(lines, PCS_SIMGRID_OPTIONS_KEY ": %s", one);
    }
}

/* Release 1 wrote 50% as 5e+01%. */
static void add_key(const char *path, const char *value, struct pcs_words *lines)
{
    if (strcmp(path, PCS_SIMGRID_OPTIONS_KEY) == 0)
        add_options(value, lines);
    else if (*value == '/')
        pcs_words_add(lines, "%s: %s", path, strrchr(value, '/'));
    else if (fnmatch("[0-9]*%", value, 0) == 0)
        pcs_words_add(lines, "%s: %.17g%%", path, strtod(value, nullptr));
    else
        pcs_words_add(lines, "%s: %s", path, value);
}

static int compare_lines(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

char *pcs_migrate_setting(const char *scenario, const struct pcs_setting_rules *rules)
{
    [[gnu::cleanup(pcs_yaml_keys_fini)]] struct pcs_yaml_keys keys = {};
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words lines = {};
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string setting = {};
    struct pcs_error ignored;

    (void)pcs_yaml_keys_parse(scenario, &keys, &ignored);
    for (int i = 0; i < keys.items_n; i++) {
        const char *path = pcs_migrate_key_name(keys.items[i].path);
        const char *value = pcs_migrate_quorum_key(&keys, path);
        value = value ? value : keys.items[i].text;
        value = rules->ignores_names && *value == '/' ? "/" : value;
        if (!is_ignored(path, value, rules))
            add_key(path, value, &lines);
    }
    if (lines.items_n > 0)
        qsort(lines.items, (size_t)lines.items_n, sizeof *lines.items, compare_lines);
    for (int i = 0; i < lines.items_n; i++)
        pcs_string_add(&setting, "%s\n", lines.items[i]);
    return pcs_text_copy(pcs_string_text(&setting));
}
