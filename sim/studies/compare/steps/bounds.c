#include "sim/studies/compare/steps/bounds.h"

#include <math.h>

#include "sim/run/rank/work.h"

#define BISECTIONS 40
#define TAIL_BUCKETS 3

struct pcs_answer_sample pcs_sync_model_predict(const struct pcs_sync_model *model,
                                                const struct pcs_sequence *sequence,
                                                bool is_balanced)
{
    struct pcs_answer_sample sum = {.on_time = 1};

    for (uint32_t i = 0; i < sequence->steps; i++) {
        struct pcs_step_load load = sequence->loads[i];
        if (is_balanced)
            load.slowest_s = load.mean_s = pcs_sequence_balanced_s(sequence, i);
        const double hidden_s = model->overlapping * fmin(load.slowest_s, model->longest_s);
        const double exposed_s =
            fmax(model->allreduce_s - hidden_s, model->last_bucket * model->allreduce_s);
        sum.step_s += load.slowest_s + exposed_s;
        sum.computing_s += load.mean_s;
        sum.communication_s += exposed_s;
    }
    sum.step_s /= sequence->steps;
    sum.computing_s /= sequence->steps;
    sum.communication_s /= sequence->steps;
    return sum;
}

struct pcs_sync_model pcs_sync_model_fit(const struct pcs_scenario *sync,
                                         const struct pcs_sequence *sequence, double step_s,
                                         double idle_allreduce_s)
{
    const struct pcs_collective_spec *c = &sync->collective;
    const struct pcs_step_log *log = sequence->log;
    struct pcs_sync_model model = {.allreduce_s = fmax(step_s - sequence->mean.slowest_s, 0),
                                   .last_bucket = 1,
                                   .longest_s = INFINITY};

    if (!c->overlap || c->buckets < 2 || c->bytes == 0)
        return model;
    model.last_bucket =
        (double)(pcs_bucket_of(c, 0).elements * pcs_type_size(c->type)) / (double)c->bytes;
    model.overlapping = sync->backward_share * (1 - pcs_backward_part(c, c->buckets - 1));
    if (log->pause_above_s)
        model.longest_s = pcs_step_load_of(log->pause_above_s, (size_t)log->ranks).slowest_s;
    /* If the backward pass can hide the allreduce, a short exposed time is the last bucket's. */
    if (idle_allreduce_s < model.overlapping * sequence->mean.mean_s &&
        model.allreduce_s < TAIL_BUCKETS * model.last_bucket * idle_allreduce_s)
        return (struct pcs_sync_model){.allreduce_s = model.allreduce_s, .last_bucket = 1};
    double low_s = model.allreduce_s, high_s = step_s;
    for (int i = 0; i < BISECTIONS; i++) {
        model.allreduce_s = (low_s + high_s) / 2;
        if (pcs_sync_model_predict(&model, sequence, false).step_s > step_s)
            high_s = model.allreduce_s;
        else
            low_s = model.allreduce_s;
    }
    return model;
}
