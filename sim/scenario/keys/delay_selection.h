/*
 * The ranks and steps of the delay models `where` and `shared`, as text.
 */
#ifndef PCS_SCENARIO_KEYS_DELAY_SELECTION_H
#define PCS_SCENARIO_KEYS_DELAY_SELECTION_H

#include "sim/base/text/words.h"
#include "sim/base/yaml/yaml.h"
#include "sim/scenario/scenario.h"
#include "workloads/distribution.h"

/** @return what a selection or a block may be, as a constant phrase */
const char *pcs_delay_selection_expected(const struct pcs_delay_parameter *parameter);

/**
 * Read a selection from a text or a list.
 *
 * @param node  on failure it is moved to the part that is wrong
 * @return NULL, or what is wrong in a constant phrase
 */
const char *pcs_delay_selection_read(const struct pcs_delay_parameter *parameter,
                                     const struct pcs_node **node, struct pcs_selection *selection);

/** Read the size of a block. @return NULL, or what is wrong in a constant phrase */
const char *pcs_delay_block_read(const struct pcs_delay_parameter *parameter, const char *text,
                                 double *size);

void pcs_delay_block_print(double size, FILE *out);

/** Add a line for each selection in @p spec that matches nothing. @param path  the model's name */
void pcs_delay_note_selections(const char *path, const struct pcs_delay_spec *spec, int ranks,
                               uint32_t steps, struct pcs_words *notes);

/** The same for the workload of a scenario that runs for @p steps. */
void pcs_scenario_note_selections(const struct pcs_scenario *scenario, uint32_t steps,
                                  struct pcs_words *notes);

#endif
