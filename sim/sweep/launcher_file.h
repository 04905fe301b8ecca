/*
 * The file sweep-launcher holds the options that the launcher added to the latest runs of a sweep.
 * Their ids depend on these options, and the shell that collects them may not have the launcher.
 */
#ifndef PCS_SWEEP_LAUNCHER_FILE_H
#define PCS_SWEEP_LAUNCHER_FILE_H

#include "sim/run/launcher_options.h"

/** Store the launcher's options if they are known. Without options, a folder has no such file. */
enum pcs_status pcs_launcher_file_write(const struct pcs_launcher_options *launcher,
                                        const char *folder, struct pcs_error *error);

/** Take the options from a sweep folder, so that the launcher will not be asked. */
enum pcs_status pcs_launcher_file_read(struct pcs_launcher_options *launcher, const char *folder,
                                       struct pcs_error *error);

#endif
