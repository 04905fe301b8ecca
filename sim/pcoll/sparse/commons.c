/*
 * Gathering a call's result, into the rank's own memory or into the commons.
 *
 * The commons need no further synchronisation. Each gather follows pcoll_sparse_tell_shares(),
 * which ends only when all ranks have begun this call, so nobody still reads the previous result.
 * A rank's last message of a gather arrives only after all ranks with entries have written them.
 */
#include <stdlib.h>

#include "sim/pcoll/sparse/sparse_internal.h"

void pcoll_gathered_fini(struct pcoll_gathered *gathered)
{
    free(gathered->all.at);
    free(gathered->work.at);
    free(gathered->dense);
}

void pcoll_sparse_commons_fini(struct pcoll_sparse_commons *commons)
{
    pcoll_gathered_fini(&commons->gathered);
    free(commons->taken.at);
}

static bool is_evaluated(const struct pcoll_sparse *s)
{
    return s->gathered->calls == s->step + 1;
}

static void set_sum(struct pcoll_sparse *s, struct pcoll_sparse_view sum)
{
    s->gathered->sum = sum;
    s->gathered->is_finite = pcoll_select_is_finite(&sum);
    s->gathered->calls = s->step + 1;
}

size_t pcoll_sparse_gather(struct pcoll_sparse *s, const struct pcoll_entries *own,
                           pcoll_sparse_evaluation *evaluate)
{
    struct pcoll_entries *all = &s->gathered->all;
    size_t n = 0;
    for (int r = 0; r < s->ranks; r++) {
        s->in_sizes[r] = PCOLL_ENTRY_WORDS * s->shares[r];
        n += s->shares[r];
    }
    /* A rank without entries may come when the others have evaluated them. */
    pcoll_sparse_allgather(s, own->at, s->in_sizes,
                           is_evaluated(s) ? all->at : pcoll_room(s->host, all, n),
                           s->spec.commons);
    if (!is_evaluated(s)) {
        all->n = n;
        if (evaluate)
            evaluate(s, s->gathered);
        set_sum(s, pcoll_sparse_view_of(s, all));
    }
    return n;
}

void pcoll_sparse_gather_regions(struct pcoll_sparse *s, const float *own)
{
    struct pcoll_gathered *gathered = s->gathered;
    if (!gathered->dense)
        gathered->dense = pcoll_memory(s->host, s->spec.n, sizeof *gathered->dense);
    for (int r = 0; r < s->ranks; r++)
        s->in_sizes[r] = (uint32_t)(s->boundaries[r + 1] - s->boundaries[r]);
    pcoll_sparse_allgather(s, own, s->in_sizes, gathered->dense, s->spec.commons);
    if (!is_evaluated(s))
        set_sum(s, pcoll_view_of_dense(gathered->dense, s->spec.n));
}

bool pcoll_sparse_is_finite(const struct pcoll_sparse *s, const struct pcoll_sparse_view *sum)
{
    return is_evaluated(s) ? s->gathered->is_finite : pcoll_select_is_finite(sum);
}
