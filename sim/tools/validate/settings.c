#include "sim/tools/validate/settings.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"
#include "sim/scenario/keys/key.h"

static bool has_value(const struct pcs_sweep *sweep, int key, const char *value)
{
    for (uint64_t i = 0; i < sweep->count; i++) {
        if (strcmp(pcs_sweep_value(sweep, i, key), value) == 0)
            return true;
    }
    return false;
}

static void unpublish(struct pcs_published_row *row)
{
    row->published = NAN;
    *row->texts[PCS_PUBLISHED_USE] = *row->texts[PCS_PUBLISHED_WHY] = '\0';
}

/** Keep the runs and rows in which a varied key has one value. */
static void keep_value(struct pcs_experiment *e, int key, const char *value)
{
    int kept = 0;

    for (struct pcs_experiment_run *run = e->runs; run < e->runs + e->runs_n; run++) {
        if (strcmp(pcs_sweep_value(&e->sweep, run->index, key), value) != 0)
            run->is_excluded = true;
    }
    for (struct pcs_published_row *row = e->rows; row < e->rows + e->rows_n; row++) {
        const char *own = row->texts[PCS_PUBLISHED_KEYS + key];
        if (!*own)
            unpublish(row); /* It was a mean over all values. */
        if (!*own || strcmp(own, value) == 0)
            e->rows[kept++] = *row;
        else
            pcs_published_row_fini(row);
    }
    e->rows_n = kept;
}

/** @return whether the key varies together with the kind, so that no value of it can be dropped */
static bool follows_kind(const struct pcs_experiment *e, int key)
{
    for (int i = 0; i < e->rows_n; i++) {
        if (*e->rows[i].texts[PCS_PUBLISHED_KEYS + key])
            return false;
    }
    return true;
}

/* The runs are loaded again from the sweep file, because a loaded scenario has already expanded its
   presets and derived values, which an override would not reach. */
static int override_runs(struct pcs_experiment *e, const char *setting, struct pcs_error *error)
{
    pcs_words_add(&e->overrides, "%s", setting);
    e->sweep.overrides = (const char *const *)e->overrides.items;
    e->sweep.overrides_n = e->overrides.items_n;
    for (uint64_t i = 0; i < e->runs_n; i++) {
        struct pcs_experiment_run *run = &e->runs[i];
        const enum pcs_kind kind = run->scenario.collective.kind;
        if (run->is_excluded)
            continue;
        pcs_scenario_fini(&run->scenario);
        if (pcs_sweep_later_scenario(&e->sweep, run->index, i % e->seeds, &run->scenario, error) <
            0)
            return -1;
        if (run->scenario.collective.policy)
            return pcs_error_set(error,
                                 "--set %s: an experiment repeats published rules, and starts no "
                                 "policy; expected another key",
                                 setting);
        if (run->scenario.collective.kind != kind)
            return pcs_error_set(
                error, "--set %s: an experiment compares its own kinds; expected another key",
                setting);
    }
    return 0;
}

int pcs_experiment_set(struct pcs_experiment *e, const char *setting, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words whole = {};

    pcs_words_add(&whole, "%s", setting);
    if (pcs_sweep_complete_keys(&e->sweep, &whole, error) < 0)
        return -1;
    setting = whole.items[0];
    const int key = pcs_sweep_find_key(&e->sweep, setting);
    const char *value = key >= 0 && !follows_kind(e, key) ? strchr(setting, '=') + 1 : NULL;

    if (value && has_value(&e->sweep, key, value)) {
        keep_value(e, key, value);
        return 0;
    }
    if (value)
        keep_value(e, key, pcs_sweep_value(&e->sweep, 0, key));
    if (override_runs(e, setting, error) < 0)
        return -1;
    for (struct pcs_published_row *row = e->rows; row < e->rows + e->rows_n; row++) {
        char **name = &row->texts[PCS_PUBLISHED_CASE];
        const bool is_delay = pcs_starts_with(setting, "workload.delay.value=");
        unpublish(row);
        if (!value && !is_delay)
            continue;
        free(*name); /* Cases are named after the varied value or the delay. */
        *name = pcs_text_copy(strchr(setting, '=') + 1);
    }
    return 0;
}

void pcs_experiment_tell_lost(const struct pcs_experiment *e, const struct pcs_notices *notices)
{
    for (int i = 0; i < e->overrides.items_n; i++) {
        const char *setting = e->overrides.items[i], *line = NULL;
        struct pcs_phrase place = {""};

        pcs_phrase_add(&place, "--set %.*s=", (int)strcspn(setting, "="), setting);
        for (uint64_t r = 0; !line && r < e->runs_n; r++) {
            if (!e->runs[r].is_excluded && e->runs[r].scenario.left_out)
                line = strstr(e->runs[r].scenario.left_out, place.text);
        }
        if (line)
            pcs_notify_verbatim(notices, "%.*s", (int)strcspn(line, "\n"), line);
    }
}
