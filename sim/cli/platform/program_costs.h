/*
 * A scenario's costs as properties of a platform file, from which libpcoll reads them under SMPI.
 */
#ifndef PCS_CLI_PLATFORM_PROGRAM_COSTS_H
#define PCS_CLI_PLATFORM_PROGRAM_COSTS_H

#include "sim/scenario/scenario.h"

/** Default costs are left out, because libpcoll finds those for the hosts that a program gets.
 *  @return the XML elements, to free() */
char *pcs_program_costs_xml(const struct pcs_scenario *scenario);

#endif
