/*
 * The formats of the data files that can be large, for pcs_data_cache_read().
 */
#ifndef PCS_SCENARIO_DATA_TABLES_H
#define PCS_SCENARIO_DATA_TABLES_H

#include "sim/scenario/data_cache.h"

/** A histogram or a column of values, as a struct pcs_delay_table. It has no option. */
extern const struct pcs_data_format pcs_values_format;
/** A trace, as a struct pcs_delay_table. The option is 1 for delays and 0 for compute times. */
extern const struct pcs_data_format pcs_trace_format;
/** A struct pcs_gradient_table. The option is the number of elements. */
extern const struct pcs_data_format pcs_gradients_format;
/** A struct pcoll_schedule_table. The option is the number of ranks. */
extern const struct pcs_data_format pcs_schedule_format;

#endif
