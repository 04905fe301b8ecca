/*
 * Split and reduce: each rank owns a region of the index space and sums what all ranks selected in
 * it.
 *
 * Rounds: P - 1 of sizes (one word each), then P - 1 of entries: in round d rank i sends to rank
 * i + d and receives from rank i - d, so that no two ranks send to the same one. Rounds are in
 * buckets: the sum of what one bucket brought overlaps the messages of the next. Cost:
 * 2(P-1) alpha + 2k(P-1)/P beta when regions hold equal parts of every rank's selection.
 * From: S. Li, T. Hoefler, PPoPP 2022, section 3.1.1 (there without the sizes; the published code
 * sends them first, too).
 */
#include <string.h>

#include "sim/pcoll/sparse/sparse_internal.h"

static int rank_after(const struct pcoll_sparse *s, int distance)
{
    return (s->rank + distance) % s->ranks;
}

/* Tell each rank how many entries it will get, and be told. */
static void exchange_sizes(struct pcoll_sparse *s)
{
    for (int r = 0; r <= s->ranks; r++)
        s->cuts[r] = pcoll_entries_below(s->local.at, s->local.n, s->boundaries[r]);
    for (int r = 0; r < s->ranks; r++)
        s->out_sizes[r] = (uint32_t)(s->cuts[r + 1] - s->cuts[r]);
    s->in_sizes[0] = s->out_sizes[s->rank];
    for (int d = 1; d < s->ranks; d++) {
        const int to = rank_after(s, d), from = rank_after(s, s->ranks - d);
        pcoll_sparse_round(s, &s->out_sizes[to], 1, to, &s->in_sizes[d], 1, from);
    }
}

/* Rounds [first, end), under way together. @p before words of earlier ones are summed meanwhile.
   @return words received */
static uint64_t run_bucket(struct pcoll_sparse *s, int first, int end, uint64_t before)
{
    const size_t held = s->region.n;
    for (int d = first; d < end; d++) {
        if (s->in_sizes[d])
            pcoll_sparse_receive(s, s->region.at + s->region.n, PCOLL_ENTRY_WORDS * s->in_sizes[d],
                                 rank_after(s, s->ranks - d));
        s->region.n += s->in_sizes[d];
    }
    for (int d = first; d < end; d++) {
        const int to = rank_after(s, d);
        if (s->out_sizes[to])
            pcoll_sparse_send(s, s->local.at + s->cuts[to], PCOLL_ENTRY_WORDS * s->out_sizes[to],
                              to);
    }
    pcoll_sparse_charge_sum(s, before);
    pcoll_sparse_wait(s);
    for (int d = first; d < end; d++) {
        const uint32_t sent = s->out_sizes[rank_after(s, d)];
        pcoll_sparse_account(s, PCOLL_ENTRY_WORDS * sent, PCOLL_ENTRY_WORDS * s->in_sizes[d],
                             sent > 0);
    }
    return PCOLL_ENTRY_WORDS * (s->region.n - held);
}

void pcoll_sparse_split_reduce(struct pcoll_sparse *s)
{
    const uint64_t region_bytes =
        PCOLL_WORD_BYTES * (s->boundaries[s->rank + 1] - s->boundaries[s->rank]);
    pcoll_host_charge(s->host, s->spec.costs.region_s * s->ranks);
    pcoll_sparse_phase(s, PCOLL_PHASE_SIZES);
    exchange_sizes(s);
    pcoll_sparse_phase(s, PCOLL_PHASE_REDUCE);
    size_t total = 0;
    for (int d = 0; d < s->ranks; d++)
        total += s->in_sizes[d];
    pcoll_room(s->host, &s->region, total);
    s->region.n = s->in_sizes[0];
    memcpy(s->region.at, s->local.at + s->cuts[s->rank], s->region.n * sizeof *s->region.at);
    uint64_t received = 0;
    /* The bucket of the own block holds one message fewer, as in the published code. */
    for (int first = 0, end; first < s->ranks; first = end) {
        end = s->spec.bucket < s->ranks - first ? first + s->spec.bucket : s->ranks;
        received = run_bucket(s, first > 0 ? first : 1, end, received);
    }
    pcoll_sparse_charge_sum(s, received);
    pcoll_host_charge(s->host, s->spec.costs.region_copy_s_per_byte * (double)region_bytes);
    pcoll_entries_sum(s->host, &s->region, s->in_sizes, s->ranks, &s->work);
}
