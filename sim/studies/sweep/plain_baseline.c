#include "sim/studies/sweep/plain_baseline.h"

#include <string.h>

#include "sim/base/system/path.h"
#include "sim/scenario/compat/scenario_keys.h"
#include "sim/studies/sweep/stored_sweep.h"

static bool is_altered(const struct pcs_scenario *s)
{
    return s->collective.every > 1 || s->sparse.partial != PCS_SPARSITY_NONE ||
           s->compute_limit_s != 0;
}

static bool has_only_plain_runs(const struct pcs_sweep *sweep, const char *kind,
                                struct pcs_error *error)
{
    bool is_plain = true;

    for (uint64_t index = 0; is_plain && index < sweep->count; index += sweep->repeat) {
        struct pcs_scenario s;
        if (pcs_sweep_is_excluded(sweep, index))
            continue;
        if (pcs_sweep_scenario(sweep, index, &s, error) < 0)
            return false;
        is_plain = strcmp(pcs_kind_row(s.collective.kind)->name, kind) != 0 || !is_altered(&s);
        pcs_scenario_fini(&s);
    }
    return is_plain;
}

int pcs_format_2_makes_plain(const char *table, const char *baseline)
{
    static const char *const format_2[] = {"format=2"};
    const struct pcs_file_path path =
        pcs_path("%s/" PCS_SWEEP_YAML, pcs_path_directory(table).text);
    struct pcs_error error = {.text = ""};
    struct pcs_sweep sweep;
    bool is_plain = false;

    if (pcs_sweep_read(&sweep, path.text, &error) == 0 && !pcs_compat_is_format_2(sweep.format)) {
        sweep.overrides = format_2;
        sweep.overrides_n = 1;
        pcs_sweep_find_origin(&sweep, NULL);
        is_plain = has_only_plain_runs(&sweep, baseline, &error);
    }
    pcs_sweep_fini(&sweep);
    return error.failure == PCS_FAILURE_MEMORY ? -1 : is_plain;
}
