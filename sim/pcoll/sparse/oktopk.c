/*
 * Ok-Topk: each rank's selection is summed by regions that hold equal parts of it; of the sums only
 * those that reach the global threshold, about k, are evened out between ranks and gathered.
 *
 * Call t, by phases:
 *   select      t mod tau' = 0: exact top-k, its k-th magnitude is the local threshold from now on;
 *               else what reaches the threshold: one comparison an element
 *   boundaries  t mod tau = 0: each rank cuts its selection into P parts of equal number; the
 *               boundaries are averaged over ranks: 2 ceil(log2 P) rounds, 4(P-1)^2/P words
 *   reduce      split_reduce.c: up to 2k(P-1)/P words, and P - 1 of sizes
 *   threshold   t mod tau' = 0: all sums are gathered, up to 2 min(kP, n)(P-1)/P words; their exact
 *               top-k is the result, its k-th magnitude the global threshold from now on
 *   balance     else: sums that reach the threshold, evened out (balance.c): up to 2k(P-1)/P words
 *   allgather   else: 2k(P-1)/P words, and P - 1 of sizes
 * Cost of a call without new thresholds: (2P + 2 log P) alpha + [2k(P-1)/P, 6k(P-1)/P] beta, where
 * k is the largest number that a rank selects or that is gathered. Residual: all but those of the
 * own selection whose index is in the result. From: S. Li, T. Hoefler, "Near-Optimal Sparse
 * Allreduce for Distributed Deep Learning", PPoPP 2022, algorithms 1 and 2. Keeping the numbers
 * near k between exact thresholds is the published code's (adaptation.c).
 *
 * Departures. What is at a threshold is selected: the published code drops the k-th element itself.
 * A call with new thresholds takes exactly k, ties by index. A threshold of 0 (fewer than k
 * elements that differ from zero) is not used again: it would select everything. k = n needs no
 * threshold. Sums of boundaries have 64 bits.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/pcoll/sparse/sparse_internal.h"

static bool selects_all(const struct pcoll_sparse *s)
{
    return s->spec.k == s->spec.n;
}

/* ---- local selection ------------------------------------------------------------------------- */

/* While too many elements reach the threshold it is raised. */
static void cap(struct pcoll_sparse *s, const struct pcoll_sparse_view *vector)
{
    const struct pcoll_adaptation_row *row = pcoll_adaptation_row(s->spec.adaptation);
    for (int i = 0; i < row->cap_steps; i++) {
        const double count = (double)pcoll_select_count(vector, s->local_threshold);
        pcoll_sparse_charge_scan(s, s->spec.n);
        if (count <= row->cap * s->spec.k)
            break;
        s->local_threshold = (float)((double)s->local_threshold * row->cap_raise);
    }
}

static void select_local(struct pcoll_sparse *s, const struct pcoll_sparse_view *vector,
                         bool is_fresh)
{
    if (!selects_all(s) && (is_fresh || s->local_threshold == 0)) {
        s->local_threshold = pcoll_sparse_select_top(s, vector, s->spec.n, &s->local);
        return;
    }
    /* The threshold can only rise, so one scan of the vector finds all that any count needs. */
    const float threshold = s->local_threshold;
    pcoll_sparse_select_reaching(s, vector, 0, threshold, &s->local);
    const struct pcoll_sparse_view reaching = pcoll_sparse_view_of(s, &s->local);
    if (!selects_all(s))
        cap(s, &reaching);
    if (s->local_threshold > threshold) {
        pcoll_sparse_select_reaching(s, &reaching, 0, s->local_threshold, &s->work);
        pcoll_entries_swap(&s->local, &s->work);
    }
    pcoll_sparse_charge_scan(s, s->spec.n);
}

/* ---- regions --------------------------------------------------------------------------------- */

/* Each rank would have the boundaries behind each 1/P of its selection; their mean is taken. */
static void repartition(struct pcoll_sparse *s)
{
    const uint64_t ranks = (uint64_t)s->ranks;
    int64_t *boundaries = pcoll_memory(s->host, 2 * ranks, sizeof *boundaries);
    for (uint64_t r = 1; r < ranks; r++)
        boundaries[r] = (int64_t)(s->local.n ? s->local.at[s->local.n * r / ranks].index
                                             : s->spec.n * r / ranks);
    pcoll_sparse_phase(s, PCOLL_PHASE_BOUNDARIES);
    pcoll_sparse_sum(s, PCOLL_INT64, boundaries + 1, ranks - 1, boundaries + ranks);
    for (uint64_t r = 1; r < ranks; r++)
        s->boundaries[r] = (uint64_t)boundaries[r] / ranks;
    free(boundaries);
}

/* ---- the global selection -------------------------------------------------------------------- */

static void keep_top(struct pcoll_sparse *s, struct pcoll_gathered *gathered)
{
    const struct pcoll_sparse_view sums = pcoll_sparse_view_of(s, &gathered->all);
    struct pcoll_entry *top = pcoll_room(s->host, &gathered->work, s->spec.k);
    gathered->all.n = pcoll_select_top(&sums, s->spec.k, top, &gathered->threshold);
    memcpy(gathered->all.at, top, gathered->all.n * sizeof *top);
}

static void gather_all_sums(struct pcoll_sparse *s)
{
    pcoll_sparse_tell_shares(s, &s->region, PCOLL_PHASE_THRESHOLD);
    const size_t n = pcoll_sparse_gather(s, &s->region, keep_top);
    pcoll_host_charge(s->host, pcoll_sparse_top_s(&s->spec.costs, n));
    s->global_threshold = s->gathered->threshold;
}

static void gather_reaching(struct pcoll_sparse *s)
{
    const struct pcoll_sparse_view sums = pcoll_sparse_view_of(s, &s->region);
    pcoll_sparse_select_reaching(s, &sums, s->region.n, s->global_threshold, &s->work);
    pcoll_entries_swap(&s->region, &s->work);
    pcoll_sparse_tell_shares(s, &s->region, PCOLL_PHASE_BALANCE);
    if (s->spec.balancing)
        pcoll_sparse_balance(s);
    pcoll_sparse_phase(s, PCOLL_PHASE_ALLGATHER);
    pcoll_sparse_gather(s, &s->region, NULL);
}

/* Thresholds for the next call. */
static void nudge(struct pcoll_sparse *s)
{
    const struct pcoll_adaptation_row *row = pcoll_adaptation_row(s->spec.adaptation);
    const double k = s->spec.k;
    s->local_threshold = pcoll_nudged(s->local_threshold, (double)s->local.n, k, &row->local);
    s->global_threshold =
        pcoll_nudged(s->global_threshold, (double)s->gathered->all.n, k, &row->global);
}

void pcoll_oktopk_call(struct pcoll_sparse *s, const struct pcoll_sparse_view *vector,
                       struct pcoll_sparse_result *result)
{
    result->is_fresh = s->step % s->spec.threshold_period == 0;
    pcoll_host_charge(s->host, s->spec.costs.residual_s_per_element * s->spec.n);
    select_local(s, vector, result->is_fresh);
    result->selected = s->local.n;
    if (s->spec.repartition && s->step % s->spec.region_period == 0)
        repartition(s);
    pcoll_sparse_split_reduce(s);
    result->region = s->region.n;
    if (!selects_all(s) && (result->is_fresh || s->global_threshold == 0))
        gather_all_sums(s);
    else
        gather_reaching(s);
    result->global_threshold = s->global_threshold;
    result->sum = s->gathered->sum;
    if (!selects_all(s))
        nudge(s);
    pcoll_host_charge(s->host, s->spec.costs.search_s_per_entry * (double)s->local.n);
    pcoll_entries_intersect(&s->local, &s->gathered->all);
}
