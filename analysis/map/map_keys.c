#include "analysis/map/map_keys.h"

#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_minmax.h>

#include "analysis/report/speedup_basis.h"

struct candidate {
    const struct pcs_dimension *key;
    int values_n;
};

/** @return the most values that a key takes in one kind other than the baseline, for one value of
 *  the key @p fixed; or -1 when out of memory */
static int count_values(const struct pcs_report *report, const struct pcs_dimension *kind,
                        const struct pcs_dimension *key, const struct pcs_dimension *fixed)
{
    struct pcs_dictionary lines = {0}, points = {0};
    int *counts = calloc((size_t)report->groups_n, sizeof *counts);
    int most = counts ? 0 : -1;

    for (int g = 0; most >= 0 && g < report->groups_n; g++) {
        if (pcs_report_is_baseline(report, &report->groups[g]) || !pcs_dimension_is_set(key, g) ||
            !pcs_dimension_is_set(fixed, g))
            continue;
        const int levels[] = {kind->level_of[g], fixed->level_of[g], key->level_of[g]};
        const int known = points.n, line = pcs_dictionary_add(&lines, levels, 2 * sizeof *levels);
        if (line < 0 || pcs_dictionary_add(&points, levels, sizeof levels) < 0) {
            most = -1;
        } else {
            counts[line] += points.n - known;
            most = GSL_MAX(most, counts[line]);
        }
    }
    free(counts);
    pcs_dictionary_fini(&lines);
    pcs_dictionary_fini(&points);
    return most;
}

static int compare_candidates(const void *left, const void *right)
{
    const struct candidate *a = left, *b = right;

    return a->values_n != b->values_n ? b->values_n - a->values_n
                                      : strcmp(a->key->key, b->key->key);
}

/** @return the number of candidates, which are sorted; or -1 when out of memory */
static int find_candidates(const struct pcs_report *report, const struct pcs_settings *settings,
                           struct candidate *candidates)
{
    const struct pcs_dimension *kind = settings->keys;
    int n = 0;

    for (const struct pcs_dimension *key = kind + 1; key < kind + settings->keys_n; key++) {
        if (!key->is_ordered || key->is_confounded || strcmp(key->key, "name") == 0)
            continue;
        candidates[n] = (struct candidate){key, count_values(report, kind, key, kind)};
        if (candidates[n].values_n < 0)
            return -1;
        n += candidates[n].values_n > 1;
    }
    qsort(candidates, (size_t)n, sizeof *candidates, compare_candidates);
    return n;
}

/* Two keys are independent if each changes while the other stays, which zipped keys do not. */
int pcs_map_choose_keys(const struct pcs_report *report, const struct pcs_settings *settings,
                        const struct pcs_dimension *keys[2])
{
    struct candidate *candidates = calloc((size_t)settings->keys_n, sizeof *candidates);
    int n = candidates ? find_candidates(report, settings, candidates) : -1;

    keys[0] = keys[1] = NULL;
    for (int i = 0; i < n; i++) {
        for (int k = i + 1; k < n && !keys[0]; k++) {
            const struct pcs_dimension *x = candidates[i].key, *y = candidates[k].key;
            const int columns = count_values(report, settings->keys, x, y);
            const int rows = count_values(report, settings->keys, y, x);
            if (columns < 0 || rows < 0) {
                n = -1;
            } else if (columns > 1 && rows > 1) {
                keys[0] = x;
                keys[1] = y;
            }
        }
    }
    free(candidates);
    return n < 0 ? -1 : 0;
}
