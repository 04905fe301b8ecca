/*
 * Under plain smpirun the user's -platform and -hostfile decide the network, whatever the scenario
 * says. The scenario learns of them before the ranks start, and the result folder records them.
 */
#ifndef PCS_RUN_LAUNCH_ACTUAL_PLATFORM_H
#define PCS_RUN_LAUNCH_ACTUAL_PLATFORM_H

#include "sim/base/system/path.h"
#include "sim/run/launch/smpi_command.h"
#include "sim/run/results/result_folder.h"

struct pcs_actual_platform {
    const char **hosts;     /**< the host of each rank, filled by the caller */
    const char *difference; /**< what differs from the scenario, for a warning; NULL: nothing */
    struct pcs_scenario recorded; /**< shares the memory of the simulated scenario */
    struct pcs_file_path file, hostfile;
};

/**
 * Put the platform file and the ranks' hosts into a result folder that was just opened for
 * @p scenario. If they are not those of the scenario, it is changed to name these files, and the
 * folder stores it so. Its slow hosts are checked only here. Blocks.
 *
 * @param actual  must outlive the result folder, as must @p command
 * @return PCS_BAD_INPUT if the scenario's slow hosts are not among the ranks' hosts
 */
enum pcs_status pcs_actual_platform_adopt(struct pcs_actual_platform *actual,
                                          const struct pcs_smpi_command *command,
                                          struct pcs_scenario *scenario,
                                          struct pcs_result_folder *result,
                                          struct pcs_error *error);

#endif
