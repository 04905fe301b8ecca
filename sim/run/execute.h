/*
 * One simulation with its result folder and time limit. Every command that writes a result folder
 * does so here.
 */
#ifndef PCS_RUN_EXECUTE_H
#define PCS_RUN_EXECUTE_H

#include "sim/base/system/memory.h"
#include "sim/base/text/notice.h"
#include "sim/run/batch.h"
#include "sim/run/simulate.h"

struct pcs_execution {
    const struct pcs_scenario *scenario;
    enum pcs_simulator machine;
    const char *folder;       /**< the result folder to write; NULL: compute the figures only */
    bool force;               /**< replace an existing result */
    bool is_secondary;        /**< a row stores the figures, and the folder is kept cheap */
    bool warns_of_locks;      /**< send a notice if the folder cannot be locked */
    bool defers_doubt;        /**< the caller warns of outcome.doubt */
    size_t announced_runs;    /**< first send the forecast for so many runs like this one */
    const char *options_hint; /**< of that forecast, or NULL */
    double time_limit_s;      /**< of real time; 0: none */
    struct pcs_memory_limit memory; /**< zero: as pcs_memory_available() says */
    struct pcs_notices notices;
    struct pcs_batch_share *share; /**< of a batch, which grows as the run goes on; or NULL */
    double weight;                 /**< what the whole run adds to that share */

    enum pcs_status status;
    struct pcs_error error; /**< if the status is not PCS_OK */
    /** Gets the steps and figures. It also gets the rows that the caller makes it ask for. */
    struct pcs_recorder outcome;
};

/** Simulate, and fill in the outcome. Blocks; fails soon after @p stop becomes true. */
void pcs_execute(struct pcs_execution *execution, const atomic_bool *stop);

/** Send a notice if @p machine ignores a program that the environment names. */
void pcs_machine_check_environment(enum pcs_simulator machine, const struct pcs_notices *notices);

#endif
