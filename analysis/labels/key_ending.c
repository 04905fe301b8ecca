#include "analysis/labels/key_ending.h"

#include "sim/base/text/allocate.h"
#include "sim/scenario/keys/endings.h"

int pcs_key_find_by_ending(const struct pcs_dimension *keys, int n, const char *word,
                           struct pcs_error *error)
{
    [[gnu::cleanup(pcs_free)]] struct pcs_named_key *named = PCS_NEW(struct pcs_named_key, n);

    for (int i = 0; i < n; i++)
        named[i] = (struct pcs_named_key){keys[i].key, pcs_string_text(&keys[i].name)};
    return pcs_ending_find(named, n, word, error);
}
