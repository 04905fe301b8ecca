#include "analysis/report/stated_defaults.h"

#include <stdlib.h>
#include <string.h>

static bool starts_with(const char *path, const char *start)
{
    return strncmp(path, start, strlen(start)) == 0;
}

static bool is_folder(const struct pcs_run *run)
{
    return run->has_folder && !run->table && !run->recording;
}

/** A mapping such as platform.message_delay is either stored whole or omitted. */
static bool lacks(const struct pcs_run *run, const char *path)
{
    const char *last_dot = strrchr(path, '.');
    const bool is_member = last_dot != strchr(path, '.');

    for (int i = 0; is_member && i < run->scenario.items_n; i++) {
        if (strncmp(run->scenario.items[i].path, path, (size_t)(last_dot + 1 - path)) == 0)
            return false;
    }
    return !pcs_yaml_find(&run->scenario, path) && !pcs_yaml_find(&run->defaults, path);
}

/** Some keys, such as platform.preset, are never stored, whatever their value.
 *  @return the value of a varied key in any folder that stores it, or NULL */
static const char *find_stored(const struct pcs_report *report, const char *path)
{
    if (!pcs_report_varies(report, path))
        return NULL;
    for (const struct pcs_run *run = report->runs; run < report->runs + report->runs_n; run++) {
        const char *text = is_folder(run) ? pcs_yaml_text(&run->scenario, path, NULL) : NULL;
        if (text)
            return text;
    }
    return NULL;
}

/** @return the key that decides whether @p path applies, or "" if it always does */
static const char *selector_of(const char *path)
{
    if (starts_with(path, "platform."))
        return "platform.model";
    return starts_with(path, "collective.") || starts_with(path, "costs.") ? "collective.kind" : "";
}

/** Every folder to which the key applies gets the default, whether it has stated it or not. Equal
 *  settings thus keep equal labels. @return 0, or -1 when out of memory */
static int share(struct pcs_report *report, const struct pcs_run *origin, const char *path,
                 const char *text)
{
    const char *selector = selector_of(path);
    const char *selected = pcs_yaml_text(&origin->scenario, selector, "");

    for (struct pcs_run *run = report->runs; run < report->runs + report->runs_n; run++) {
        if (is_folder(run) && strcmp(pcs_yaml_text(&run->scenario, selector, ""), selected) == 0 &&
            lacks(run, path) && pcs_yaml_keys_add(&run->defaults, path, text) < 0)
            return -1;
    }
    return 0;
}

static int take_default(struct pcs_report *report, const struct pcs_run *run,
                        const struct pcs_yaml_key *key)
{
    const char *stored = lacks(run, key->path) ? find_stored(report, key->path) : NULL;
    char *unit = NULL;

    if (!stored)
        return 0;
    /* One spelling stands for 0, 0.0, 0% and 0ms. */
    if (strtod(key->text, &unit) == 0 && unit > key->text)
        return share(report, run, key->path,
                     *stored && strchr(stored, '\0')[-1] == 's' ? "0s" : "0");
    /* A file that was given to smpirun replaces the stated network, whatever its values were. */
    if (starts_with(key->path, "platform.") && pcs_yaml_find(&run->scenario, "platform.file"))
        return 0;
    return share(report, run, key->path, key->text);
}

int pcs_report_find_stated_defaults(struct pcs_report *report)
{
    int rc = 0;

    for (int i = 0; rc == 0 && i < report->runs_n; i++) {
        const struct pcs_run *run = &report->runs[i];
        struct pcs_yaml_keys stated = {0};
        struct pcs_error error = {.failure = PCS_FAILURE_MEMORY};
        if (run->stated && pcs_yaml_keys_parse(run->stated, &stated, &error) < 0 &&
            error.failure == PCS_FAILURE_MEMORY)
            rc = -1;
        for (int k = 0; rc == 0 && k < stated.items_n; k++)
            rc = take_default(report, run, &stated.items[k]);
        pcs_yaml_keys_fini(&stated);
    }
    return rc;
}
