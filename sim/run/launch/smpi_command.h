/*
 * The command line that smpirun built for the simulation. SimGrid's C interface cannot tell which
 * platform file it loaded, or the value of a text setting.
 */
#ifndef PCS_RUN_LAUNCH_SMPI_COMMAND_H
#define PCS_RUN_LAUNCH_SMPI_COMMAND_H

#include <stddef.h>

#include "sim/base/text/error.h"
#include "sim/base/text/words.h"

struct pcs_smpi_command {
    char *line;           /**< all words, separated by blanks; NULL if they cannot be read */
    const char *program;  /**< the rank program; this and the following may be NULL */
    const char *platform; /**< the platform file */
    const char *hostfile;
    struct pcs_words options; /**< those of --cfg; see pcs_simgrid_options_add() */
    char *words;              /**< the memory of these texts, in which a zero ends each word */
    size_t length;
};

/** Read the command line of this process. Release it with pcs_smpi_command_fini(). */
void pcs_smpi_command_read(struct pcs_smpi_command *command);
void pcs_smpi_command_fini(struct pcs_smpi_command *command);

/** Write those options of this process that a result may have to record to the file @p path. */
enum pcs_status pcs_smpi_command_report_options(const char *path, struct pcs_error *error);

#endif
