#include "workloads/import/recordings/vector_use.h"

#include <stdlib.h>

#include "sim/base/text/allocate.h"

int pcs_vector_use_init(struct pcs_vector_use *use, const struct pcs_import_result *vector)
{
    double end_s = 0;

    *use = (struct pcs_vector_use){.ranks = calloc((size_t)vector->job_ranks, sizeof *use->ranks),
                                   .ranks_n = vector->job_ranks,
                                   .calls = calloc(vector->calls_n + 1, sizeof *use->calls),
                                   .calls_n = vector->calls_n,
                                   .bytes = vector->gradient_bytes,
                                   .rule = pcs_text_copy(vector->rule),
                                   .is_closed = vector->is_closed};
    if (!use->ranks || !use->calls)
        return -1;
    for (size_t i = 0; i < vector->calls_n; i++) {
        const struct pcs_recorded_call *call = &vector->calls[i];
        struct pcs_rank_use *rank = &use->ranks[call->rank];
        if (rank->n++ == 0) {
            rank->calls = &use->calls[i];
            end_s = 0;
        }
        end_s = end_s + call->compute_s + call->wait_s;
        use->calls[i] = (struct pcs_call_time){end_s, call->wait_s, call->follows_rest};
    }
    return 0;
}

void pcs_vector_use_fini(struct pcs_vector_use *use)
{
    free(use->ranks);
    free(use->calls);
    free(use->rule);
}

size_t pcs_rank_use_count_before(struct pcs_rank_use use, double moment_s)
{
    size_t low = 0, high = use.n;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (use.calls[middle].end_s < moment_s)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}
