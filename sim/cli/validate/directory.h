/*
 * The directory that `validate` leaves: CSV tables and the micro-benchmark's plot. Other files in
 * it are never touched.
 */
#ifndef PCS_CLI_VALIDATE_DIRECTORY_H
#define PCS_CLI_VALIDATE_DIRECTORY_H

#include "sim/tools/validate/experiment.h"

struct pcs_validate_directory {
    const char *path;
    bool replaces; /**< the files of an earlier validation may be replaced */
};

/** Create the directory and check that writing it destroys nothing. @return an exit code */
int pcs_validate_directory_prepare(const struct pcs_validate_directory *directory,
                                   const struct pcs_experiment_list *list);

/** Write the files of experiments whose runs all succeeded. Blocks. @return an exit code */
int pcs_validate_directory_write(const struct pcs_validate_directory *directory,
                                 const struct pcs_experiment_list *list);

/** Say on stderr where the written files are, and which one to open first. */
void pcs_validate_directory_announce(const struct pcs_validate_directory *directory,
                                     const struct pcs_experiment_list *list);

#endif
