#include "sim/run/rounds/calibration.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/pcoll/core/wire.h"
#include "sim/run/rank/mapping.h"
#include "sim/run/rounds/failure.h"
#include "sim/run/rounds/probe.h"
#include "sim/run/rounds/probed_job.h"

/* ---- one exchange ---------------------------------------------------------------------------- */

/*
 * Durations of exchanges of any size. One that is too large to probe is probed on fewer ranks with
 * similar shares of rings and folds in their schedule. It is scaled by the analytic costs of both
 * sizes, and by the load on the busiest link at full size. If that load shows congestion which the
 * sample lacks, the sample is enlarged, if possible to the whole job.
 */

/* A probe of half the size is preferred if its shape is closer by this share of the duration. */
#define HALF_SIZE_PENALTY 0.1
/* Buckets that share links cost the built-in machine several times as much per message. */
#define SHARED_QUEUE_RANKS 64
/* Loads that differ by less than this share are taken as equal. */
#define LOAD_TOLERANCE 0.05

/** @return the weighted sum of two sets of durations */
static struct pcs_durations mix_durations(double a_weight, const struct pcs_durations *a,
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
    *d = mix_durations(whole->total_s / sample->total_s * more_congestion, d, 0, d);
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

/** @param groups  number of consecutive groups of ranks that run the exchange at the same time */
static enum pcs_status find_durations(const struct pcs_probe *probe,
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

/* ---- all buckets ----------------------------------------------------------------------------- */

/*
 * The largest bucket is probed, and the smallest too if it takes less than half as long. The others
 * are interpolated by their analytic costs, the sum of the message times along their schedule.
 */

struct calibrator {
    struct pcs_probed_job job;
    struct pcs_probe probe;
    double walk_s[PCS_BUCKETS_MAX];
};

static void read_arrivals(struct calibrator *c, const struct pcs_rounds_work *work)
{
    const struct pcs_scenario *s = &c->job.scenario;
    c->probe.steps = s->steps < PCS_PROBE_STEPS ? (int)s->steps : PCS_PROBE_STEPS;
    const int probed = pcs_rounds_probe_ranks_max(s);
    for (int step = 0; step < c->probe.steps; step++) {
        size_t index = (size_t)step * (size_t)s->ranks;
        for (int rank = 0; rank < probed; rank++, index++)
            c->probe.compute_s[step][rank] =
                fmin(pcs_rounds_work_compute_s(work, index), PCOLL_CLOCK_MAX_S / 10);
    }
}

static enum pcs_status probe_bucket(const struct calibrator *c, int bucket,
                                    struct pcs_durations *durations, struct pcs_error *error)
{
    const struct pcs_exchange exchange = pcs_probed_job_exchange(&c->job, bucket);
    return find_durations(&c->probe, &exchange, 1, durations, error);
}

static enum pcs_status time_buckets(struct calibrator *c, struct pcs_durations *durations,
                                    struct pcs_error *error)
{
    const int n = c->job.scenario.collective.buckets;
    int largest = 0, smallest = 0;
    for (int b = 0; b < n; b++) {
        const struct pcs_exchange exchange = pcs_probed_job_exchange(&c->job, b);
        struct pcs_walk walk;
        if (!pcs_exchange_walk(&exchange, &walk))
            return PCS_FAIL_MEMORY(error);
        c->walk_s[b] = walk.total_s;
        largest = c->walk_s[b] > c->walk_s[largest] ? b : largest;
        smallest = c->walk_s[b] < c->walk_s[smallest] ? b : smallest;
    }
    const double large_s = c->walk_s[largest];
    const double small_s = c->walk_s[smallest] < large_s / 2 ? c->walk_s[smallest] : 0;
    struct pcs_durations large, small = {0};
    if (probe_bucket(c, largest, &large, error) != PCS_OK ||
        (small_s > 0 && probe_bucket(c, smallest, &small, error) != PCS_OK))
        return PCS_FAILED;
    for (int b = 0; b < n; b++) {
        const double weight = large_s > 0 ? (c->walk_s[b] - small_s) / (large_s - small_s) : 1;
        durations[n - 1 - b] = mix_durations(weight, &large, 1 - weight, &small);
    }
    return PCS_OK;
}

/* Groups that straddle nodes differ from each other. The durations are those of the first one that
   does, which the others come to wait for, and the bounds allow for the rest. */
static enum pcs_status time_level(const struct calibrator *c, int level,
                                  struct pcs_durations *durations, struct pcs_error *error)
{
    const struct pcs_levels *levels = &c->job.scenario.collective.levels;
    struct pcs_exchange exchange = pcs_probed_job_exchange(&c->job, 0);
    const int size = levels->at[level].size;
    const int ranks = exchange.ranks, node = exchange.spec.node_ranks;
    const bool straddles =
        node > 1 && node < ranks && size < ranks && size % node != 0 && node % size != 0;
    const int first = straddles ? node / size * size : 0;
    exchange.network = pcs_network_of_partition(exchange.network, levels->n - 1 - level);
    exchange.ranks = size;
    exchange.places += first;
    exchange.spec.node_ranks -= first;
    const enum pcs_status status =
        find_durations(&c->probe, &exchange, (ranks - first) / size, durations, error);
    if (straddles) {
        durations->low_s /= node;
        durations->high_s *= 2;
    }
    return status;
}

static enum pcs_status time_levels(const struct calibrator *c, struct pcs_durations *durations,
                                   struct pcs_error *error)
{
    const struct pcs_levels *levels = &c->job.scenario.collective.levels;
    enum pcs_status status = PCS_OK;
    for (int i = 0; i < levels->n && status == PCS_OK; i++)
        status = time_level(c, i, &durations[i], error);
    return status;
}

static enum pcs_status calibrate(struct calibrator *c, const struct pcs_rounds_work *work,
                                 struct pcs_rounds_calibration *result, struct pcs_error *error)
{
    const struct pcs_scenario *s = &c->job.scenario;
    if (!c->job.places) {
        pcs_error_system(error, errno, "platform");
        return PCS_FAILED;
    }
    read_arrivals(c, work);
    const enum pcs_status status = s->collective.levels.n > 0
                                       ? time_levels(c, result->durations, error)
                                       : time_buckets(c, result->durations, error);
    if (status != PCS_OK)
        return status;
    result->in_turn = pcs_buckets_take_turns(s);
    result->hop_s = pcs_map_costs(s).notice_s +
                    pcs_network_message_s(c->job.network, c->job.places[0],
                                          c->job.places[s->ranks / 2], sizeof(struct pcoll_signal));
    for (int b = 0; b < s->collective.buckets; b++)
        result->spread_s = fmax(result->spread_s, result->durations[b].spread_s);
    for (int i = 0; i < s->collective.buckets || i < s->collective.levels.n; i++)
        result->is_extrapolated |= result->durations[i].is_extrapolated;
    return PCS_OK;
}

enum pcs_status pcs_rounds_calibrate(const struct pcs_scenario *scenario,
                                     const struct pcs_rounds_work *work, const atomic_bool *stop,
                                     struct pcs_rounds_calibration **calibration,
                                     struct pcs_error *error)
{
    const size_t n = (size_t)scenario->collective.buckets + PCOLL_LEVELS_MAX;
    struct pcs_rounds_calibration *result =
        calloc(1, sizeof *result + n * sizeof *result->durations);
    struct calibrator *c = result ? calloc(1, sizeof *c) : NULL;
    if (!c) {
        free(result);
        return PCS_FAIL_MEMORY(error);
    }
    c->job = pcs_probed_job_make(scenario);
    c->probe.buckets = scenario->collective.buckets;
    c->probe.stop = stop;
    const enum pcs_status status = calibrate(c, work, result, error);
    pcs_probed_job_fini(&c->job);
    free(c);
    if (status == PCS_OK)
        *calibration = result;
    else
        free(result);
    return status;
}

void pcs_rounds_calibration_destroy(struct pcs_rounds_calibration *calibration)
{
    free(calibration);
}

static bool have_same_round_costs(const struct pcs_scenario *a, const struct pcs_scenario *b)
{
    const struct pcoll_costs x = pcs_map_costs(a), y = pcs_map_costs(b);
    return x.notice_s == y.notice_s && x.round_s == y.round_s &&
           x.take_s_per_byte == y.take_s_per_byte && x.reduce_s_per_byte == y.reduce_s_per_byte;
}

static bool have_same_schedule(const struct pcs_collective_spec *x,
                               const struct pcs_collective_spec *y)
{
    if (x->schedule_file && y->schedule_file)
        return strcmp(x->schedule_file, y->schedule_file) == 0;
    return !x->schedule_file && !y->schedule_file && x->schedule == y->schedule;
}

bool pcs_rounds_share_calibration(const struct pcs_scenario *a, const struct pcs_scenario *b)
{
    const struct pcs_collective_spec *x = &a->collective, *y = &b->collective;
    if (a->ranks != b->ranks || x->buckets != y->buckets || x->type != y->type ||
        !have_same_schedule(x, y) || pcs_buckets_take_turns(a) != pcs_buckets_take_turns(b) ||
        a->replica_gpus != b->replica_gpus || x->levels.n != y->levels.n ||
        !have_same_round_costs(a, b))
        return false;
    for (int i = 0; i < x->levels.n; i++) {
        if (x->levels.at[i].size != y->levels.at[i].size)
            return false;
    }
    for (int i = 0; i < x->buckets; i++) {
        if (pcs_bucket_of(x, i).elements != pcs_bucket_of(y, i).elements)
            return false;
    }
    return true;
}

/* At best, concurrent buckets overlap the helper's work with the network. At worst they leave links
   idle by delaying each other's partners; this factor is empirical. */
#define INTERFERENCE_MAX 1.3

struct pcs_durations pcs_calibration_durations(const struct pcs_rounds_calibration *calibration,
                                               int index, enum pcs_pace pace)
{
    struct pcs_durations d = calibration->durations[index];
    if (pace == PCS_PACE_FASTEST) {
        d.together_s = d.last_s = d.low_s;
        d.queued_s = fmin(d.queued_s, calibration->in_turn ? d.low_s : fmax(d.link_s, d.low_s / 2));
    } else if (pace == PCS_PACE_SLOWEST) {
        d.together_s = d.last_s = d.high_s;
        d.queued_s = fmax(d.queued_s, d.high_s) * (calibration->in_turn ? 1 : INTERFERENCE_MAX);
    }
    return d;
}
