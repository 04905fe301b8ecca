/*
 * What it takes to run a simulated rule in a real job: its settings, memory, backend and code.
 */
#ifndef PCS_COMPARE_DELIVERY_H
#define PCS_COMPARE_DELIVERY_H

#include "sim/tools/compare/job/job.h"

/** The max_staleness of an advised rule whose queue would otherwise be too large. */
#define PCS_COMPARE_STALENESS 2

/** @return whether pcoll_torch.attach() can run the rule as it is simulated */
bool pcs_compare_is_attachable(const struct pcs_compare_job *job, int rule);

/** @return whether it is a default rule that attach() can run, so that settings may be added */
bool pcs_compare_is_configurable(const struct pcs_compare_job *job, int rule);

/** @return whether the queue of a default rule could take too much memory */
bool pcs_compare_needs_bound(const struct pcs_compare_job *job);

/** @return whether the job is simulated without overlap, although DDP would cut it into buckets */
bool pcs_compare_lacks_overlap(const struct pcs_compare_job *job);

/** @return whether the input tells which part of each step lies before the backward pass */
bool pcs_compare_knows_stalls(const struct pcs_compare_job *job);

/** @return the most memory that attach() takes on a rank that can be @p lag rounds behind */
double pcs_compare_memory_bytes(const struct pcs_compare_job *job, uint32_t lag);

/** Give @p row the code that applies the rule and the memory that this takes, if there is such
 *  code. @param needs_nccl  gloo would not deliver the simulated gain */
void pcs_compare_write_code(const struct pcs_compare_job *job, int rule, bool needs_nccl,
                            struct pcs_answer_rule *row);

/** @return a sentence on what can run a rule that has no code */
const char *pcs_compare_name_runner(const struct pcs_compare_job *job, int rule);

/** @return whether only pcoll_torch.attach() can apply a rule, as with a trainer or HSDP */
bool pcs_compare_needs_attach(const struct pcs_compare_job *job);

/** @return the size of the gradient that a rank holds under pcoll_torch */
double pcs_compare_rank_bytes(const struct pcs_compare_job *job);

#endif
