#include "analysis/results/shared_keys.h"

void pcs_shared_keys_release(struct pcs_shared_keys *shared)
{
    if (!shared || --shared->users > 0)
        return;
    pcs_yaml_keys_fini(&shared->keys);
    free(shared);
}
