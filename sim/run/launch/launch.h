/*
 * A run in other processes: a launcher starts the rank program in a temporary folder, where that
 * leaves a recording (recording.h).
 */
#ifndef PCS_RUN_LAUNCH_H
#define PCS_RUN_LAUNCH_H

#include "sim/base/version/result_names.h"
#include "sim/run/launch/child.h"
#include "sim/run/results/recorder.h"
#include "sim/run/results/recording.h"
#include "sim/scenario/scenario.h"

/** The end of a message about a missing machine, also for users who never built the program. */
#define PCS_BUILD_ADVICE(packages)                                                                 \
    "The Python wheel never has this machine. To get it, install " packages                        \
    ", and then build pcollsim from source (docs/start/installing.md)"

struct pcs_launch {
    const char *launcher; /**< for messages */
    /** @return the line for a shell that starts it, to free(); or NULL with errno */
    char *(*line)(const struct pcs_scenario *scenario);
    /** Write what it reads into @p folder. @return 0; -1 with @p error filled */
    int (*write_files)(const struct pcs_scenario *scenario, const char *folder,
                       struct pcs_error *error);
};

/** Have @p write fill a file of @p folder. @return 0; -1 with @p error filled */
int pcs_launch_write_file(const struct pcs_scenario *scenario, const char *folder, const char *name,
                          int (*write)(const struct pcs_scenario *, FILE *),
                          struct pcs_error *error);

/** As pcs_child_run(), with a launcher's shell @p line in place of the child's arguments. */
int pcs_launch_line(const char *launcher, const char *line, struct pcs_child child,
                    struct pcs_child_result *result);

/** As pcs_simulate(). */
enum pcs_status pcs_launch(const struct pcs_launch *launch, const struct pcs_scenario *scenario,
                           struct pcs_recorder *recorder, struct pcs_error *error);

/** The machine `mpi`, MPICH or Open MPI: work and delays are slept, messages are sent, and the
 * clock is that of the computer. As pcs_simulate(). */
enum pcs_status pcs_mpiexec_run(const struct pcs_scenario *scenario, struct pcs_recorder *recorder,
                                struct pcs_error *error);

#endif
