/*
 * What the ranks of a training run share: the data set, and a place where they put down their
 * weights, whose distance no rank could tell alone. All ranks live in one process: nothing is sent
 * for it, which would take simulated time.
 */
#ifndef PCS_RUN_TRAINING_BOARD_H
#define PCS_RUN_TRAINING_BOARD_H

#include "sim/pcoll/status.h"
#include "sim/run/results/recorder.h"
#include "sim/scenario/scenario.h"
#include "workloads/train/train_set.h"

struct pcs_training_board;

/**
 * Create the data set and an empty board.
 *
 * Takes seconds of real time for large data sets, and no simulated time.
 *
 * @param scenario  borrowed until the board is destroyed, as the recorder is
 * @return NULL when there is no memory
 */
struct pcs_training_board *pcs_training_board_create(const struct pcs_scenario *scenario,
                                                     const struct pcs_recorder *recorder);
/** After all ranks are through. NULL is allowed. */
void pcs_training_board_destroy(struct pcs_training_board *board);

/** @return the data set, owned by the board */
struct pcs_train_set *pcs_training_board_set(struct pcs_training_board *board);

/** @return the loss of @p weights, without evaluating it if a rank has noted them for @p step */
double pcs_training_board_loss(struct pcs_training_board *board, uint32_t step,
                               const double *weights);

/** What one rank has to tell after its update of one step. */
struct pcs_training_note {
    int rank;
    uint32_t step; /**< number of steps: after the closing round */
    double time_s; /**< simulated */
    double loss;   /**< of these weights */
    const double *weights;
};

/**
 * Put down a note; the recorder gets a row when all ranks have put down theirs of a step. A rank's
 * notes come in the order of steps.
 *
 * @return PCOLL_OK or PCOLL_EMEMORY
 */
enum pcoll_status pcs_training_board_note(struct pcs_training_board *board,
                                          const struct pcs_training_note *note);

/** Have @p tell hear the notes of @p rank about steps of which others have not told: all of them,
 * where each rank has a process and a board of its own. */
void pcs_training_board_visit(struct pcs_training_board *board, int rank,
                              void (*tell)(void *context, const struct pcs_training_note *note),
                              void *context);

/** @return figures of all rows so far; NAN where there is none */
struct pcs_summary_training pcs_training_board_figures(const struct pcs_training_board *board);

/** @return the mean loss at the first measurement; 0 before it */
double pcs_training_board_first_loss(const struct pcs_training_board *board);

/** @return the time of the first measurement at or below the target loss; 0 before it */
double pcs_training_board_reached_s(const struct pcs_training_board *board);

/** @return the newest mean loss that all ranks had measured before the instant @p now_s, or NAN */
double pcs_training_board_loss_before(const struct pcs_training_board *board, double now_s);

#endif
