#include "sim/run/rank/servers/model.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/keys/key_servers.h"
#include "workloads/train/optimizer.h"

struct pcs_served_model {
    const struct pcs_scenario *scenario;
    struct pcs_training_board *board;
    size_t n;
    double *weights; /* one allocation with the other vectors */
    double *velocity, *sum, *gradients;
    uint32_t batches[]; /* that each rank has used */
};

struct pcs_served_model *pcs_served_model_create(const struct pcs_scenario *scenario,
                                                 struct pcs_training_board *board)
{
    const size_t ranks = (size_t)scenario->ranks, n = (size_t)pcs_train_elements(&scenario->train);
    struct pcs_served_model *model = calloc(1, sizeof *model + ranks * sizeof *model->batches);
    if (!model)
        return NULL;
    model->weights = calloc((ranks + 3) * n, sizeof *model->weights);
    if (!model->weights ||
        pcs_train_first_weights(pcs_training_board_set(board), model->weights) != 0) {
        pcs_served_model_destroy(model);
        return NULL;
    }
    model->scenario = scenario;
    model->board = board;
    model->n = n;
    model->velocity = model->weights + n;
    model->sum = model->velocity + n;
    model->gradients = model->sum + n;
    return model;
}

void pcs_served_model_destroy(struct pcs_served_model *model)
{
    if (model)
        free(model->weights);
    free(model);
}

bool pcs_served_model_hand_out(struct pcs_served_model *model, int rank)
{
    return pcs_train_gradient(pcs_training_board_set(model->board), model->weights,
                              model->batches[rank]++, rank, model->scenario->ranks,
                              model->gradients + (size_t)rank * model->n) == 0;
}

void pcs_served_model_add(struct pcs_served_model *model, int rank)
{
    const double *gradient = model->gradients + (size_t)rank * model->n;
    const bool is_single = model->scenario->collective.type == PCS_FLOAT32;
    for (size_t i = 0; i < model->n; i++)
        model->sum[i] += is_single ? (double)(float)gradient[i] : gradient[i];
}

/* The board expects a note from each rank, and the servers' weights stand for all of them. */
static bool measure(struct pcs_served_model *model, uint32_t number, double now_s, double *loss)
{
    const double measured = pcs_train_loss(pcs_training_board_set(model->board), model->weights);
    *loss = isnan(measured) ? (double)INFINITY : measured;
    struct pcs_training_note note = {
        .step = number, .time_s = now_s, .loss = *loss, .weights = model->weights};
    for (; note.rank < model->scenario->ranks; note.rank++)
        if (pcs_training_board_note(model->board, &note) != PCOLL_OK)
            return false;
    return true;
}

bool pcs_served_model_update(struct pcs_served_model *model, uint32_t number, double now_s,
                             double *loss)
{
    const struct pcs_scenario *s = model->scenario;
    for (size_t i = 0; i < model->n; i++)
        model->sum[i] /= s->ranks; /* A gradient weighs as much as under every other kind. */
    /* The rate decays with the work done, so that it is the same as in a run of another kind. */
    const uint64_t step = (uint64_t)number * (uint64_t)pcs_arrivals_n(s) / (uint64_t)s->ranks;
    pcs_train_update(&s->train, (uint32_t)step, model->sum, model->weights,
                     s->train.momentum > 0 ? model->velocity : NULL);
    memset(model->sum, 0, model->n * sizeof *model->sum);
    *loss = NAN;
    const uint32_t done = pcs_steps_of_rounds(s, number + 1);
    const bool ends_step = done > pcs_steps_of_rounds(s, number);
    const bool is_due = (ends_step && done % s->train.eval_every == 0) || number + 1 == s->steps;
    return !is_due || measure(model, number, now_s, loss);
}
