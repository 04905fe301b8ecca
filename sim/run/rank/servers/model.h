/*
 * The model that parameter servers train: one set of weights, and each rank's gradient of the
 * version that it holds. No function takes simulated time.
 */
#ifndef PCS_RUN_SERVERS_MODEL_H
#define PCS_RUN_SERVERS_MODEL_H

#include "sim/run/rank/training_board.h"

struct pcs_served_model;

/** Both arguments are borrowed. @return NULL when there is no memory */
struct pcs_served_model *pcs_served_model_create(const struct pcs_scenario *scenario,
                                                 struct pcs_training_board *board);
/** NULL is allowed. */
void pcs_served_model_destroy(struct pcs_served_model *model);

/** Compute the next gradient of @p rank from the current weights. @return false without memory */
bool pcs_served_model_hand_out(struct pcs_served_model *model, int rank);

/** Add the gradient of @p rank to the next update. */
void pcs_served_model_add(struct pcs_served_model *model, int rank);

/** Apply update @p number. @param loss  is set to the new loss if one is due, and otherwise to NAN
 *  @return false without memory */
bool pcs_served_model_update(struct pcs_served_model *model, uint32_t number, double now_s,
                             double *loss);

#endif
