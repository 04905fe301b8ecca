#include "sim/run/rounds/extrapolation.h"

#include <math.h>

#include "sim/run/rounds/failure.h"

/* A probe of half the size is preferred if its shape is closer by this share of the duration. */
#define HALF_SIZE_PENALTY 0.1
/* Buckets that share links cost the built-in machine several times as much per message. */
#define SHARED_QUEUE_RANKS 64
/* Loads that differ by less than this share are taken as equal. */
#define LOAD_TOLERANCE 0.05

struct pcs_durations pcs_durations_mix(double a_weight, const struct pcs_durations *a,
                                       double b_weight, const struct pcs_durations *b)
{
    return (struct pcs_durations){.together_s = a_weight * a->together_s + b_weight * b->together_s,
                                  .last_s = a_weight * a->last_s + b_weight * b->last_s,
                                  .queued_s = a_weight * a->queued_s + b_weight * b->queued_s,
                                  .link_s = a_weight * a->link_s + b_weight * b->link_s,
                                  .low_s = a_weight * a->low_s + b_weight * b->low_s,
                                  .high_s = a_weight * a->high_s + b_weight * b->high_s,
                                  .spread_s = a_weight * a->spread_s + b_weight * b->spread_s,
                                  .stagger_s = a_weight * a->stagger_s + b_weight * b->stagger_s,
                                  .is_extrapolated = a->is_extrapolated || b->is_extrapolated};
}

struct walked {
    struct pcs_exchange exchange;
    struct pcs_walk walk;
    double load; /* the busiest link's time over that of the walk; see find_load() */
};

static bool can_probe(const struct walked *w, int ranks_max)
{
    return w->exchange.ranks <= ranks_max &&
           w->exchange.ranks * w->walk.steps <= PCS_PROBE_MESSAGES;
}

/* Rings and folds react to late ranks differently from pairwise exchanges. */
static double shape_distance(const struct pcs_walk *a, const struct pcs_walk *b)
{
    return fabs(a->ring_s / a->total_s - b->ring_s / b->total_s) +
           fabs(a->fold_s / a->total_s - b->fold_s / b->total_s);
}

static bool has_whole_nodes(const struct pcs_exchange *x)
{
    return x->spec.node_ranks < 1 || x->ranks % x->spec.node_ranks == 0;
}

/* @return whether there was memory */
static bool choose_sample(const struct walked *whole, int ranks_max, struct walked *sample)
{
    struct walked candidate = *sample = *whole;
    double best = INFINITY;
    if (whole->exchange.spec.table || can_probe(whole, ranks_max))
        return true;
    for (int ranks = 2; ranks < whole->exchange.ranks && ranks <= ranks_max; ranks++) {
        candidate.exchange.ranks = ranks;
        if (!pcs_exchange_walk(&candidate.exchange, &candidate.walk))
            return false;
        const double score =
            shape_distance(&whole->walk, &candidate.walk) - HALF_SIZE_PENALTY * log2(ranks) +
            (has_whole_nodes(&candidate.exchange) != has_whole_nodes(&whole->exchange));
        if (ranks == 2 || (can_probe(&candidate, ranks_max) && score < best)) {
            best = score;
            *sample = candidate;
        }
    }
    return true;
}

static enum pcs_status find_load(struct walked *w, int groups, const atomic_bool *stop,
                                 struct pcs_error *error)
{
    w->load = pcs_exchange_bottleneck_s(&w->exchange, groups, stop) / w->walk.total_s;
    if (pcs_rounds_poll_stop(stop, error) != PCS_OK)
        return PCS_FAILED;
    return w->load < 0 ? PCS_FAIL_MEMORY(error) : PCS_OK;
}

/* @return how many times longer shared links make an exchange at least */
static double congestion(const struct walked *w)
{
    return fmax(w->load, 1);
}

/* Links idle while ranks add, so flows already slow each other at a load below 1. Without
   congestion, the load falls as the job grows, because latencies lengthen its walk. */
static bool has_other_congestion(const struct walked *whole, const struct walked *sample)
{
    return whole->load - sample->load > LOAD_TOLERANCE * congestion(sample) ||
           congestion(sample) > (1 + LOAD_TOLERANCE) * congestion(whole);
}

/* The bounds grow by everything that the probe has not seen: more congestion, another shape, and
   longer rings, in which the blocks of a late rank pile up. */
static void scale(struct pcs_durations *d, const struct pcs_walk *whole,
                  const struct pcs_walk *sample, double more_congestion)
{
    const bool has_longer_ring =
        whole->ring_s > 0.5 * whole->total_s && whole->steps > 100 && whole->steps > sample->steps;
    const double doubt = (1 + shape_distance(whole, sample) / 2) *
                         fmax(more_congestion, 1 / more_congestion) * (has_longer_ring ? 2 : 1);
    *d = pcs_durations_mix(whole->total_s / sample->total_s * more_congestion, d, 0, d);
    d->low_s /= doubt;
    d->link_s /= doubt;
    d->high_s *= doubt;
}

/* Further load lengthens only the transfers. After the last arrival most of them are over, so that
   duration gets the same share of the addition as it has of the sample's congestion. */
static void add_congestion(struct pcs_durations *d, const struct pcs_durations *probed,
                           const struct walked *whole, const struct walked *sample)
{
    const double free_s = sample->walk.total_s, growth = whole->walk.total_s / free_s;
    const double added_s = (congestion(whole) - congestion(sample)) * whole->walk.total_s;
    const double share = probed->together_s > (1 + LOAD_TOLERANCE) * free_s
                             ? (probed->last_s - free_s) / (probed->together_s - free_s)
                             : 1;
    d->together_s = growth * probed->together_s + added_s;
    d->last_s = growth * probed->last_s + fmin(fmax(share, 0), 1) * added_s;
    d->queued_s = growth * probed->queued_s + added_s;
}

static enum pcs_status find_queued(const struct pcs_probe *probe, const struct walked *probed,
                                   struct pcs_durations *d, struct pcs_error *error)
{
    const bool in_turn = probed->exchange.spec.in_turn;
    if (probe->buckets == 1)
        return PCS_OK;
    /* If all ranks end together and buckets take turns, each bucket repeats the first one, except
       that the helper is already awake. */
    if (in_turn && d->spread_s < 1e-3 * d->together_s) {
        d->queued_s = fmax(d->together_s - probed->exchange.costs.notice_s, 0);
        return PCS_OK;
    }
    struct walked sample;
    double share;
    const double bottleneck_s = pcs_exchange_bottleneck_s(&probed->exchange, 1, NULL);
    if (bottleneck_s < 0 ||
        !choose_sample(probed, in_turn ? PCS_PROBE_RANKS : SHARED_QUEUE_RANKS, &sample))
        return PCS_FAIL_MEMORY(error);
    if (pcs_probe_measure_queue(probe, &sample.exchange, &share, error) != PCS_OK)
        return PCS_FAILED;
    d->link_s = bottleneck_s;
    d->queued_s = fmax(share * d->together_s, bottleneck_s);
    return PCS_OK;
}

static bool is_whole(const struct walked *sample, const struct walked *whole, int groups)
{
    return sample->exchange.ranks == groups * whole->exchange.ranks || whole->exchange.ranks == 1;
}

/* Choose the ranks to probe. Unless they are the whole job, both loads are set. */
static enum pcs_status find_sample(struct walked *whole, int groups, const atomic_bool *stop,
                                   struct walked *sample, struct pcs_error *error)
{
    if (!pcs_exchange_walk(&whole->exchange, &whole->walk) ||
        !choose_sample(whole, PCS_PROBE_RANKS, sample))
        return PCS_FAIL_MEMORY(error);
    if (is_whole(sample, whole, groups))
        return PCS_OK;
    if (find_load(whole, groups, stop, error) != PCS_OK ||
        find_load(sample, 1, stop, error) != PCS_OK)
        return PCS_FAILED;
    if (whole->exchange.ranks <= PCS_PROBE_RANKS || !has_other_congestion(whole, sample))
        return PCS_OK;
    if (!choose_sample(whole, PCS_PROBE_CONGESTED_RANKS, sample))
        return PCS_FAIL_MEMORY(error);
    return is_whole(sample, whole, groups) ? PCS_OK : find_load(sample, 1, stop, error);
}

enum pcs_status pcs_durations_find(const struct pcs_probe *probe,
                                   const struct pcs_exchange *exchange, int groups,
                                   struct pcs_durations *durations, struct pcs_error *error)
{
    struct walked whole = {.exchange = *exchange}, sample = whole;
    if (find_sample(&whole, groups, probe->stop, &sample, error) != PCS_OK ||
        pcs_probe_measure(probe, &sample.exchange, durations, error) != PCS_OK ||
        find_queued(probe, &sample, durations, error) != PCS_OK)
        return PCS_FAILED;
    if (sample.exchange.ranks > PCS_PROBE_RANKS && !exchange->spec.table)
        durations->stagger_s = fmin(durations->spread_s, durations->together_s);
    if (is_whole(&sample, &whole, groups))
        return PCS_OK;
    const struct pcs_durations probed = *durations;
    scale(durations, &whole.walk, &sample.walk, congestion(&whole) / congestion(&sample));
    if (sample.exchange.ranks > PCS_PROBE_RANKS && congestion(&whole) > congestion(&sample))
        add_congestion(durations, &probed, &whole, &sample);
    durations->is_extrapolated = true;
    return PCS_OK;
}
