/*
 * From every rank's records to the rows and figures of the run.
 *
 * One object for all ranks, which live in one process and take turns: each hands over its
 * rounds when they are settled. A round's row is complete when the last rank has done so.
 */
#ifndef PCS_RUN_TOTALS_H
#define PCS_RUN_TOTALS_H

#include "sim/run/results/record.h"
#include "sim/run/results/recorder.h"
#include "sim/scenario/scenario.h"

struct pcs_totals;

/** @return totals of nothing yet, owned by the caller, or NULL when there is no memory; scenario
 * and recorder are borrowed */
struct pcs_totals *pcs_totals_create(const struct pcs_scenario *scenario,
                                     struct pcs_recorder *recorder);
void pcs_totals_destroy(struct pcs_totals *totals);

/** Also give each row of rounds.csv to @p finished, whatever the recorder wants. */
void pcs_totals_forward_rounds(struct pcs_totals *totals,
                               void (*finished)(void *context, const struct pcs_round_row *row),
                               void *context);

/**
 * Hand over what is settled of @p rank's first @p steps steps, and release it.
 *
 * Collective: no. Blocks: no. Failures are told by pcs_totals_finish().
 */
void pcs_totals_add(struct pcs_totals *totals, int rank, struct pcs_record *record, uint32_t steps);

/** Hand over the rest: @p rank is at its end. Likewise. */
void pcs_totals_add_rest(struct pcs_totals *totals, int rank, struct pcs_record *record);

/** For a run without records: hand over a finished row. Rounds come in order, and each step of the
 *  run is one of them. */
void pcs_totals_add_step_row(struct pcs_totals *totals, const struct pcs_step_row *row);
void pcs_totals_add_round_row(struct pcs_totals *totals, const struct pcs_round_row *row);

/**
 * After all ranks have handed over everything: the recorder gets the averagings of weights and the
 * figures. The run is sound when every round was completed by every rank, and the participation
 * counted by the collective is that of the ranks' own records.
 *
 * @return NULL, or a constant sentence: why there is no result. Then errno is ENOMEM or 0.
 */
const char *pcs_totals_finish(struct pcs_totals *totals);

#endif
