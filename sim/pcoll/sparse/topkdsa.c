/*
 * TopkDSA, the dynamic sparse allreduce of SparCML: each rank's exact top-k is summed by regions of
 * equal size; the sums are gathered as entries, or as dense regions when they have filled in.
 *
 * Rounds: 2(P-1) of sizes and entries (split_reduce.c), 2 ceil(log2 P) of sizes and result. Cost:
 * (P + 2 log P) alpha + [4k(P-1)/P, (2k+n)(P-1)/P] beta, and 2(P-1) words of sizes; exact
 * selection. Residual: all but the own top-k. From: C. Renggli et al., SparCML, SC 2019, and S. Li,
 * T. Hoefler, PPoPP 2022, table 1. The switch is that of the latter's code: dense from 2 (entries
 * of all regions) >= 2n/3 on. Departure: indices travel with their values; empty messages are not
 * sent.
 */
#include <stdlib.h>

#include "sim/pcoll/sparse/sparse_internal.h"

static void gather_dense(struct pcoll_sparse *s)
{
    const uint64_t first = s->boundaries[s->rank], end = s->boundaries[s->rank + 1];
    float *own = pcoll_memory(s->host, end - first, sizeof *own);
    for (size_t i = 0; i < s->region.n; i++)
        own[s->region.at[i].index - first] = s->region.at[i].value;
    pcoll_sparse_gather_regions(s, own);
    free(own);
}

void pcoll_topkdsa_call(struct pcoll_sparse *s, const struct pcoll_sparse_view *vector,
                        struct pcoll_sparse_result *result)
{
    pcoll_sparse_select_top(s, vector, s->spec.n, &s->local);
    pcoll_sparse_split_reduce(s);
    pcoll_sparse_tell_shares(s, &s->region, PCOLL_PHASE_ALLGATHER);
    uint64_t total = 0;
    for (int r = 0; r < s->ranks; r++)
        total += s->shares[r];
    if (3 * total >= s->spec.n)
        gather_dense(s);
    else
        pcoll_sparse_gather(s, &s->region, NULL);
    result->sum = s->gathered->sum;
    result->selected = s->local.n;
    result->region = s->region.n;
}
