/*
 * The machine `smpi`: smpirun, a child, starts the rank program of SimGrid's SMPI.
 */
#ifndef PCS_RUN_SMPIRUN_H
#define PCS_RUN_SMPIRUN_H

#include "sim/run/results/recorder.h"
#include "sim/scenario/scenario.h"

/** With this option and a path, the rank program only writes SimGrid's options to that file. */
#define PCS_RANK_REPORT_OPTIONS "--report-options"

/** @return whether PCOLLSIM_SMPIRUN replaces the smpirun that the build found */
bool pcs_smpirun_has_own_launcher(void);

/** Simulate there: as pcs_simulate(). */
enum pcs_status pcs_smpirun_simulate(const struct pcs_scenario *scenario,
                                     struct pcs_recorder *recorder, struct pcs_error *error);

/** @return the path of the rank program, to free(): PCOLLSIM_RANK in the environment, or
 *          the installed one; NULL with errno */
char *pcs_program_rank(void);

/** Refuse what a checked scenario may have and this machine cannot run: GPUs, parts that are too
 *  large for MPI, mistakes in the user's own platform files. */
enum pcs_status pcs_smpirun_check(const struct pcs_scenario *scenario, struct pcs_error *error);

/**
 * Write what smpirun reads into @p folder: scenario.yaml, hosts.txt with a line for each rank, and
 * platform.xml unless the platform is the user's own, which stays where it is.
 *
 * @return 0; -1 with @p error filled
 */
int pcs_smpirun_write_files(const struct pcs_scenario *scenario, const char *folder,
                            struct pcs_error *error);

/** Remove platform.xml and hosts.txt from @p folder. */
void pcs_smpirun_remove_platform(const char *folder);

/**
 * The line that runs a program on the ranks of a scenario, in such a folder.
 *
 * @param program    its path, which is released here, such as pcs_program_rank()
 * @param arguments  for it
 * @return a line for a POSIX shell, to free(); NULL if @p program is NULL
 */
char *pcs_smpirun_line(const struct pcs_scenario *scenario, char *program, const char *arguments);

#endif
