/*
 * gTopk: a binomial tree reduces the ranks' exact top-k; each node keeps the k largest of what it
 * has and what it receives; rank 0's go to all ranks by a binomial broadcast.
 *
 * Rounds: 2 ceil(log2 P). Cost: 2(log P) alpha + 4k(log P) beta for any P with the logarithm
 * rounded up; an exact selection among n elements and one among up to 2k in each round of the
 * reduction. From: S. Shi et al., "A Distributed Synchronous SGD Algorithm with Global Top-k
 * Sparsification for Low Bandwidth Networks", ICDCS 2019, as compared with by S. Li, T. Hoefler,
 * PPoPP 2022.
 *
 * Departures. Any P: a rank without a partner passes a round over. Residual: the published code
 * returns to a rank those of its entries whose index is not in the result; a partial sum that a
 * node cut is lost when another rank's entry of the same index survives. Here the node that cuts a
 * partial sum keeps it in its own residual, so that nothing is lost. Messages are 8 bytes an entry,
 * where numpy's promotion makes the published code send 16. No barrier between rounds. All messages
 * have k entries; the last ones have the value 0 where there are fewer.
 */
#include "sim/pcoll/sparse/sparse_internal.h"

/* Receive entries into @p entries. */
static void receive(struct pcoll_sparse *s, int from, struct pcoll_entries *entries)
{
    pcoll_room(s->host, entries, s->spec.k);
    pcoll_sparse_round(s, NULL, 0, 0, entries->at, PCOLL_ENTRY_WORDS * s->spec.k, from);
    entries->n = s->spec.k;
    while (entries->n > 0 && entries->at[entries->n - 1].value == 0)
        entries->n--;
}

static void send(struct pcoll_sparse *s, int to)
{
    pcoll_room(s->host, &s->sum, s->spec.k);
    for (size_t i = s->sum.n; i < s->spec.k; i++)
        s->sum.at[i] = (struct pcoll_entry){0, 0};
    pcoll_sparse_round(s, s->sum.at, PCOLL_ENTRY_WORDS * s->spec.k, to, NULL, 0, 0);
}

/* The k largest of @p merged go to sum, the rest is added to returned. */
static void split(struct pcoll_sparse *s, struct pcoll_entries *merged)
{
    const struct pcoll_sparse_view view = pcoll_sparse_view_of(s, merged);
    pcoll_sparse_select_top(s, &view, merged->n, &s->sum);
    /* Sums to 0 are cut, too, and nothing is lost with them. */
    size_t rest_n = 0, kept = 0;
    for (size_t i = 0; i < merged->n; i++) {
        const bool is_kept = kept < s->sum.n && s->sum.at[kept].index == merged->at[i].index;
        merged->at[rest_n] = merged->at[i]; /* A branch would be unpredictable. */
        rest_n += !is_kept;
        kept += is_kept;
    }
    pcoll_room(s->host, &s->region, s->returned.n + rest_n);
    s->region.n =
        pcoll_entries_add(s->returned.at, s->returned.n, merged->at, rest_n, s->region.at);
    pcoll_entries_swap(&s->returned, &s->region);
}

static void charge_sorts(struct pcoll_sparse *s, int sorts, size_t entries)
{
    pcoll_host_charge(s->host, s->spec.costs.sort_s_per_entry * sorts * (double)entries);
}

static void merge(struct pcoll_sparse *s, int from)
{
    receive(s, from, &s->all);
    pcoll_room(s->host, &s->work, s->sum.n + s->all.n);
    s->work.n = pcoll_entries_add(s->sum.at, s->sum.n, s->all.at, s->all.n, s->work.at);
    pcoll_sparse_charge_sum(s, PCOLL_ENTRY_WORDS * s->all.n);
    charge_sorts(s, 2, s->sum.n + s->all.n); /* by index to intersect, then by magnitude */
    split(s, &s->work);
}

/* Each round of both trees is one of all ranks, also of those that have nothing to do in it. */
static void reduce(struct pcoll_sparse *s)
{
    bool has_sent = false;
    for (int distance = 1; distance < s->ranks; distance *= 2) {
        if (!has_sent && s->rank & distance) {
            send(s, s->rank - distance);
            has_sent = true;
        } else if (!has_sent && s->rank + distance < s->ranks) {
            merge(s, s->rank + distance);
        } else {
            pcoll_sparse_account(s, 0, 0, 0);
        }
    }
}

static void broadcast(struct pcoll_sparse *s)
{
    int all = 1;
    while (all < s->ranks)
        all *= 2;
    for (int distance = all / 2; distance >= 1; distance /= 2) {
        const int place = s->rank % (2 * distance);
        if (place == 0 && s->rank + distance < s->ranks)
            send(s, s->rank + distance);
        else if (place == distance)
            receive(s, s->rank - distance, &s->sum);
        else
            pcoll_sparse_account(s, 0, 0, 0);
    }
}

void pcoll_gtopk_call(struct pcoll_sparse *s, const struct pcoll_sparse_view *vector,
                      struct pcoll_sparse_result *result)
{
    s->returned.n = 0;
    pcoll_sparse_select_top(s, vector, s->spec.n, &s->local);
    pcoll_room(s->host, &s->sum, s->local.n);
    s->sum.n = s->local.n;
    for (size_t i = 0; i < s->local.n; i++)
        s->sum.at[i] = s->local.at[i];
    pcoll_sparse_phase(s, PCOLL_PHASE_REDUCE);
    reduce(s);
    pcoll_sparse_phase(s, PCOLL_PHASE_ALLGATHER);
    broadcast(s);
    charge_sorts(s, 1, s->local.n + s->sum.n); /* to find the own entries in the result */
    result->sum = pcoll_sparse_view_of(s, &s->sum);
    result->returned = pcoll_sparse_view_of(s, &s->returned);
    result->selected = s->local.n;
}
