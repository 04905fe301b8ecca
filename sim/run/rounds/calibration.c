/*
 * The largest bucket is probed, and the smallest too if it takes less than half as long. The others
 * are interpolated by their analytic costs, the sum of the message times along their schedule.
 */
#include "sim/run/rounds/calibration.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/pcoll/core/wire.h"
#include "sim/run/rank/mapping.h"
#include "sim/run/rounds/extrapolation.h"
#include "sim/run/rounds/failure.h"
#include "sim/run/rounds/probed_job.h"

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
    return pcs_durations_find(&c->probe, &exchange, 1, durations, error);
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
        durations[n - 1 - b] = pcs_durations_mix(weight, &large, 1 - weight, &small);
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
        pcs_durations_find(&c->probe, &exchange, (ranks - first) / size, durations, error);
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
