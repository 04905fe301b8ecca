/*
 * The cases in which the schedules smpi-NAME can be used. Outside them, the algorithms of SMPI 3.32
 * crash, deadlock, or skip a part of the vector and so take too little time.
 */
#ifndef PCS_SCENARIO_SMPI_ALLREDUCE_H
#define PCS_SCENARIO_SMPI_ALLREDUCE_H

#include "sim/scenario/keys/key.h"

/** @return the schedule for a value of smpi/allreduce; PCS_SCHEDULE_AUTO if there is none */
enum pcs_schedule pcs_smpi_schedule_find(const char *name);

/** @return the values of smpi/allreduce that have a schedule, as a list in words */
struct pcs_phrase pcs_smpi_allreduce_names(void);

/** @return why the scenario cannot use its schedule, and what was expected; NULL if it can, or if
 *          the schedule is not one of SMPI's */
const char *pcs_smpi_allreduce_misfit(const struct pcs_scenario *scenario);

/** The same for a placement that puts @p host_ranks ranks on every host. */
const char *pcs_smpi_allreduce_host_misfit(enum pcs_schedule schedule, int host_ranks);

#endif
