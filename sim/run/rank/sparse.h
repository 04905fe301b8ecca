/*
 * Sparse gradients in a run: those of the sparse kinds, with residual and blocking call, and those
 * that ranks contribute to a partial collective.
 */
#ifndef PCS_RUN_SPARSE_H
#define PCS_RUN_SPARSE_H

#include "sim/run/rank/simulation.h"

/** What the ranks share. */
struct pcs_sparse_board;

/**
 * @param scenario  as it is carried out (scaled); borrowed, as the recorder is
 * @return NULL when there is no memory
 */
struct pcs_sparse_board *pcs_sparse_board_create(const struct pcs_scenario *scenario,
                                                 const struct pcs_recorder *recorder);
/** NULL is allowed. */
void pcs_sparse_board_destroy(struct pcs_sparse_board *board);

/** Set the words of a finished run, and its signs `selected` and `wanted`. */
void pcs_sparse_board_set_figures(const struct pcs_sparse_board *board,
                                  struct pcs_summary_figures *figures);

struct pcs_sparse;

/**
 * Collective: yes. The caller owns *sparse, also after a failure (it may be NULL then).
 *
 * @param simulation  borrowed until the object is destroyed, as the record is
 * @param engine      which a partial collective is added to, before its start
 */
enum pcoll_status pcs_sparse_create(const struct pcs_simulation *simulation,
                                    struct pcs_record *record, struct pcoll_engine *engine,
                                    struct pcs_sparse **sparse) PCOLL_MUST_CHECK;
/** After the engine's finish. NULL is allowed. */
void pcs_sparse_destroy(struct pcs_sparse *sparse);

/**
 * Bring the gradient of @p step, and wait for the sum.
 *
 * @param gradient  the scenario's elements, float32, when a model is trained; else ignored: then
 *                  gradients are drawn
 * @param sum       as many, written; likewise
 * @param outcome   written by a partial collective; others answer with the step's own round
 * Collective: yes. Blocks: until this rank has the sum.
 * @return PCOLL_EPROTOCOL if ranks got different sums
 */
enum pcoll_status pcs_sparse_call(struct pcs_sparse *sparse, uint32_t step, const void *gradient,
                                  void *sum, struct pcoll_outcome *outcome) PCOLL_MUST_CHECK;

/** The closing round of a partial collective. Collective: yes. */
enum pcoll_status pcs_sparse_flush(struct pcs_sparse *sparse,
                                   struct pcoll_outcome *outcome) PCOLL_MUST_CHECK;

#endif
