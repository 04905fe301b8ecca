/*
 * Delay models between their text and struct pcs_delay_spec.
 */
#ifndef PCS_SCENARIO_KEYS_DELAY_SPEC_H
#define PCS_SCENARIO_KEYS_DELAY_SPEC_H

#include "sim/base/yaml/yaml.h"
#include "sim/scenario/scenario.h"

/**
 * Read a delay model, a mapping with `distribution` and its parameters, and the files it names.
 *
 * Blocks. File names are taken relative to the folder of the text. The caller releases the spec
 * with pcs_delay_spec_fini().
 *
 * @param path  what the model is called in messages: "workload.delay"
 * @param cache  lends the tables of the files; may be NULL
 * @return 0, or -1 with @p error
 */
int pcs_delay_spec_read(const char *path, const struct pcs_node *node, struct pcs_data_cache *cache,
                        struct pcs_delay_spec *spec, struct pcs_error *error);

/** @param distribution  NULL stands for any */
bool pcs_delay_has_parameter(const struct pcs_distribution *distribution, const char *name);

/** @return the distribution that a mapping names, in the form of which the mapping has the most
 * parameters; NULL if there is none of that name */
const struct pcs_distribution *pcs_delay_spec_distribution(const struct pcs_node *model);

/**
 * Tell the user that a run of this size repeats a trace, in words that do not depend on the size.
 *
 * @param line  holds the text
 * @return the text without a newline, or NULL when there is nothing to tell
 */
const char *pcs_delay_spec_tell(const struct pcs_delay_spec *spec, int ranks, uint32_t steps,
                                struct pcs_error *line);

/** Write a delay model as a flow mapping. */
void pcs_delay_spec_print(const struct pcs_delay_spec *spec, FILE *out);

#endif
