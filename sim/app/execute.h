/*
 * One simulation with its result folder and time limit, for `run`, `sweep` and `sweep-job`.
 */
#ifndef PCS_APP_EXECUTE_H
#define PCS_APP_EXECUTE_H

#include "sim/app/simulate.h"
#include "sim/cli/command.h"

struct pcs_execution {
    const struct pcs_scenario *scenario;
    enum pcs_simulator machine;
    const char *folder;  /**< the result folder to write; NULL: compute the figures only */
    bool force;          /**< replace an existing result */
    bool is_secondary;   /**< a row stores the figures, and the folder is kept cheap */
    bool warns_of_locks; /**< print a warning if the folder cannot be locked */
    double time_limit_s; /**< of real time; 0: none */

    enum pcs_status status;
    struct pcs_recorder outcome; /**< its steps and figures, if the status is PCS_OK */
    struct pcs_error error;      /**< otherwise */
};

/** Simulate, and fill in the outcome. Blocks; fails soon after @p stop becomes true. */
void pcs_execute(struct pcs_execution *execution, const atomic_bool *stop);

/** Parse the argument of --machine. @return an exit code, after a message */
int pcs_machine_option(const struct pcs_usage *usage, const char *name,
                       enum pcs_simulator *machine);

/** Print a note if @p machine approximates, or ignores a program that the environment names. */
void pcs_machine_print_notes(const char *command, enum pcs_simulator machine);

#endif
