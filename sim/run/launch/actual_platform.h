/*
 * Under plain smpirun the user's -platform and -hostfile decide the network, whatever the scenario
 * says. The result folder records the network that was simulated.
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
 * Put the platform file and the ranks' hosts into an open result folder. If they are not those of
 * the scenario, the folder stores a scenario that names these files instead of its own platform.
 *
 * @param actual  must outlive the result folder, as must @p command
 * @return 0, or -1 with @p error
 */
int pcs_actual_platform_record(struct pcs_actual_platform *actual,
                               const struct pcs_smpi_command *command,
                               struct pcs_result_folder *result, struct pcs_error *error);

#endif
