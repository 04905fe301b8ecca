/*
 * A log or a profile leaves the network or the overlap open. Further comparisons find the range of
 * each gain over what remains possible.
 */
#include <math.h>
#include <string.h>

#include "sim/tools/compare/comparison.h"

enum doubt { OF_OVERLAP, OF_TIMER, OF_PLATFORM, OF_RANKS, OF_NETWORK, DOUBTS };

static const char *const notes[DOUBTS] = {
    [OF_OVERLAP] = "The times do not show whether the allreduce overlaps the backward pass. Give "
                   "--buckets 16 if it does, as under DDP, and otherwise --no-overlap.",
    [OF_TIMER] = "The log's communication may be time blocked, or that of an allreduce beside the "
                 "work. Give --no-overlap if it is time blocked, or log the whole step too.",
    [OF_PLATFORM] =
        "The measured step contradicts --platform, so the range spans both. To ask only "
        "about that platform, give --gradient too.",
    [OF_RANKS] = "The step may include waiting for ranks without a profile, so the range reaches "
                 "up to a fast network. Profile all ranks.",
    [OF_NETWORK] = "The times do not show this job's network, so the range reaches down to about "
                   "10 Gbit/s. Give --platform and --gradient."};

static bool has_doubt(const struct pcs_comparison *c, enum doubt doubt)
{
    const struct pcs_compare_request *asked = &c->asked;
    const bool is_fitted = pcs_recorded_network_is_fitted(&c->network);

    if (!asked->whole || asked->whole->source == PCS_SOURCE_RECORDING)
        return false;
    if (doubt == OF_OVERLAP)
        return is_fitted && !asked->no_overlap && !asked->buckets &&
               !(c->job.layers && c->job.layers->ready);
    if (doubt == OF_TIMER)
        return is_fitted && !asked->no_overlap && asked->whole->lacks_whole_step;
    if (doubt == OF_PLATFORM)
        return is_fitted && asked->platform;
    if (doubt == OF_RANKS)
        return is_fitted && asked->whole->job_ranks > asked->whole->table->ranks;
    return !asked->platform && (!is_fitted || c->job.replicas > c->job.layout.sizes[PCS_AXIS_DP]);
}

/* @return whether the other gain differs enough to give the row a range */
static bool reach(struct pcs_answer *answer, int i, const struct pcs_answer *other)
{
    struct pcs_answer_rule *row = &answer->rules[i];
    double gain = row->role == PCS_ROLE_EVENED ? other->repair_gain : NAN;

    /* The other comparison may not have tried this configuration. */
    for (int k = 0; k < other->rules_n && row->plain > 0; k++)
        if (strcmp(other->rules[k].name, answer->rules[row->plain].name) == 0)
            gain = other->rules[k].more_samples.mean;
    for (int k = 0; k < other->rules_n; k++)
        if (strcmp(other->rules[k].name, row->name) == 0)
            gain = other->rules[k].more_samples.mean;
    const double change = (1 + gain) / (1 + row->more_samples.mean) - 1;
    row->least_change = fmin(row->least_change, change);
    row->most_change = fmax(row->most_change, change);
    return fmax(change, -change / (1 + change)) >= PCS_ANSWER_RANGE_MIN;
}

static enum pcs_status try_network(struct pcs_comparison *c, enum doubt doubt,
                                   struct pcs_error *error)
{
    const bool keeps_fit = doubt == OF_TIMER || doubt == OF_NETWORK;
    [[gnu::cleanup(pcs_compare_fini)]] struct pcs_comparison other = {
        .request = keeps_fit ? c->request : c->asked};
    const double gpu_bytes = (double)c->job.gradient_bytes / c->job.rules[0].scenario.replica_gpus;
    struct pcs_compare_overhead *overhead = &other.request.overhead;
    enum pcs_status status = PCS_OK;

    if (doubt == OF_OVERLAP) {
        other.request.no_overlap = true;
        status = pcs_recorded_network_find(&other.network, &other.request, error);
    } else if (keeps_fit) {
        overhead->whole_s = doubt == OF_TIMER ? c->request.whole->logged_rest_s
                                              : overhead->whole_s + pcs_compare_gloo_s(gpu_bytes);
        overhead->bucket_s = overhead->whole_s / c->job.buckets;
    }
    if (status == PCS_OK)
        status = pcs_compare_run_beside(c, &other, error);
    bool matters = false;
    for (int i = 1; status == PCS_OK && i < c->answer.rules_n; i++)
        matters |= reach(&c->answer, i, &other.answer) &&
                   (pcs_answer_shows_row(&c->answer, i) || i == pcs_answer_advise(&c->answer));
    if (matters)
        pcs_words_add(&c->warnings, "%s", notes[doubt]);
    return other.network.misses_step ? PCS_OK : status; /* Such a network is not possible. */
}

enum pcs_status pcs_compare_try_other_networks(struct pcs_comparison *c, struct pcs_error *error)
{
    enum pcs_status status = PCS_OK;

    for (enum doubt doubt = 0; status == PCS_OK && doubt < DOUBTS; doubt++)
        status = has_doubt(c, doubt) ? try_network(c, doubt, error) : PCS_OK;
    return status;
}
