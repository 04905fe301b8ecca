#include "sim/run/rounds/extrapolation.h"

#include <math.h>

#include "sim/run/rounds/failure.h"

/* A probe of half the size is preferred if its shape is closer by this share of the duration. */
#define HALF_SIZE_PENALTY 0.1
/* Buckets that share links cost the built-in machine several times as much per message. */
#define SHARED_QUEUE_RANKS 64

struct pcs_durations pcs_durations_mix(double a_weight, const struct pcs_durations *a,
                                       double b_weight, const struct pcs_durations *b)
{
    return (struct pcs_durations){.together_s = a_weight * a->together_s + b_weight * b->together_s,
                                  .last_s = a_weight * a->last_s + b_weight * b->last_s,
                                  .queued_s = a_weight * a->queued_s + b_weight * b->queued_s,
                                  .link_s = a_weight * a->link_s + b_weight * b->link_s,
                                  .low_s = a_weight * a->low_s + b_weight * b->low_s,
                                  .high_s = a_weight * a->high_s + b_weight * b->high_s,
                                  .spread_s = a_weight * a->spread_s + b_weight * b->spread_s};
}

struct walked {
    struct pcs_exchange exchange;
    struct pcs_walk walk;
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

/* @return how many times longer shared links make an exchange at least; negative on failure */
static double congestion(const struct walked *w, int groups, const atomic_bool *stop)
{
    const double bottleneck_s = pcs_exchange_bottleneck_s(&w->exchange, groups, stop);
    return bottleneck_s < 0 ? -1 : fmax(bottleneck_s / w->walk.total_s, 1);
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
        return pcs_rounds_out_of_memory(error);
    if (pcs_probe_measure_queue(probe, &sample.exchange, &share, error) != PCS_OK)
        return PCS_FAILED;
    d->link_s = bottleneck_s;
    d->queued_s = fmax(share * d->together_s, bottleneck_s);
    return PCS_OK;
}

enum pcs_status pcs_durations_find(const struct pcs_probe *probe,
                                   const struct pcs_exchange *exchange, int groups,
                                   struct pcs_durations *durations, struct pcs_error *error)
{
    struct walked whole = {.exchange = *exchange}, sample;
    if (!pcs_exchange_walk(exchange, &whole.walk) ||
        !choose_sample(&whole, PCS_PROBE_RANKS, &sample))
        return pcs_rounds_out_of_memory(error);
    if (pcs_probe_measure(probe, &sample.exchange, durations, error) != PCS_OK ||
        find_queued(probe, &sample, durations, error) != PCS_OK)
        return PCS_FAILED;
    if (sample.exchange.ranks == groups * exchange->ranks || exchange->ranks == 1)
        return PCS_OK;
    const double of_whole = congestion(&whole, groups, probe->stop);
    const double of_sample = congestion(&sample, 1, probe->stop);
    if (pcs_rounds_poll_stop(probe->stop, error) != PCS_OK)
        return PCS_FAILED;
    if (of_whole < 0 || of_sample < 0)
        return pcs_rounds_out_of_memory(error);
    scale(durations, &whole.walk, &sample.walk, of_whole / of_sample);
    return PCS_OK;
}
