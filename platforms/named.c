#include "platforms/named.h"

#include <stdlib.h>
#include <string.h>

#define DIGITS_MAX 9 /* always fits an int */

bool pcs_name_matches(const char *name, const char *pattern, int *numbers)
{
    for (; *pattern; pattern++) {
        if (*pattern != '#') {
            if (*name++ != *pattern)
                return false;
            continue;
        }
        const size_t digits = strspn(name, "0123456789");
        if (digits == 0 || digits > DIGITS_MAX)
            return false;
        *numbers++ = (int)strtol(name, NULL, 10);
        name += digits;
    }
    return *name == '\0';
}

/** Links in a row, by their numbers in the network. */
struct link_range {
    int first, n;
};

/** @return the number of a link that is named as in the platform file, such as blue-3; or -1 */
static int find_in_set(const struct pcs_layout *layout, const struct pcs_link_set *set,
                       const char *name)
{
    const char *prefix = pcs_link_set_prefix(layout, set);
    char pattern[32];
    int i = 0;

    snprintf(pattern, sizeof pattern, "%s-#", prefix ? prefix : "link");
    if (prefix)
        return pcs_name_matches(name, pattern, &i) && i < set->n ? set->first + i : -1;
    if (pcs_model_find(&layout->spec)->name_link || set == layout->links)
        return -1;
    const bool matches = pcs_name_matches(name, pattern, &i) ||
                         pcs_name_matches(name, "link-up-#", &i) ||
                         pcs_name_matches(name, "link-down-#", &i);
    return matches && i >= set->first && i < set->first + set->n ? i : -1;
}

/** Accepts the names of the platform file and the model's own. @return a range whose first link is
 *  -1 if there is none of that name */
static struct link_range find_links(const struct pcs_layout *layout, const char *name)
{
    const struct pcs_model *model = pcs_model_find(&layout->spec);
    struct link_range range = {-1, 1};

    for (const struct pcs_link_set *set = layout->links; set->name && range.first < 0; set++)
        range.first = find_in_set(layout, set, name);
    if (range.first < 0 && model->find_link)
        range.first = model->find_link(layout, name, &range.n);
    return range;
}

int pcs_named_reduce_links(const struct pcs_layout *layout, const struct pcs_link_set *set,
                           double *mb_per_s)
{
    const struct pcs_name_list *names = &layout->spec.reduced_names;

    if (names->n == 0)
        return 0;
    bool *is_reduced = calloc((size_t)set->n + 1, sizeof *is_reduced);
    if (!is_reduced)
        return -1;
    for (size_t k = 0; k < names->n; k++) {
        const struct link_range range = find_links(layout, names->at[k]);
        const int first = range.first - set->first;
        for (int i = first; i >= 0 && i < first + range.n && i < set->n; i++) {
            if (!is_reduced[i]) /* A link that is named twice is reduced once. */
                pcs_link_reduce(&layout->spec, &mb_per_s[i]);
            is_reduced[i] = true;
        }
    }
    free(is_reduced);
    return 0;
}

int pcs_named_check(const struct pcs_layout *layout, struct pcs_error *error)
{
    const struct pcs_name_list *names = &layout->spec.reduced_names;

    for (size_t i = 0; i < names->n; i++) {
        if (find_links(layout, names->at[i]).first < 0)
            return pcs_error_about(
                error, "reduced_names",
                "this network has no link %s; expected a name from "
                "its platform file, or one listed in docs/reference/platforms.md",
                names->at[i]);
    }
    return 0;
}
