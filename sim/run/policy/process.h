/*
 * A policy's running program: it is sent lines, and answers with lines.
 *
 * The program and all that it starts end when this process does, even if it is killed.
 */
#ifndef PCS_RUN_POLICY_PROCESS_H
#define PCS_RUN_POLICY_PROCESS_H

#include <stdatomic.h>
#include <stdio.h>

#include "sim/base/text/error.h"

#define PCS_POLICY_TIMEOUT_VARIABLE "PCOLLSIM_POLICY_TIMEOUT"

struct pcs_policy_program {
    const char *path;
    size_t line_max;         /**< bytes of the longest answer */
    double timeout_s;        /**< of real time for each answer; 0 means no limit */
    FILE *messages;          /**< gets what the program writes to stderr; or NULL */
    const atomic_bool *stop; /**< ends a wait once it is true; or NULL */
};

struct pcs_policy_process;

/** @return NULL with @p error */
struct pcs_policy_process *pcs_policy_process_start(struct pcs_policy_program program,
                                                    struct pcs_error *error);

/**
 * Send a text, and wait for the next line. Blocks.
 *
 * @param length  set to the bytes of that line, which may include zeros
 * @param error   gets the cause without a place
 * @return the line without its end, which is valid until the next call; or NULL
 */
char *pcs_policy_process_ask(struct pcs_policy_process *process, const char *text, size_t *length,
                             struct pcs_error *error);

/** @return the last line that the program wrote to stderr, or "" */
const char *pcs_policy_process_last_message(struct pcs_policy_process *process);

/** @return whether Python has reported a failed import on stderr since the latest question */
bool pcs_policy_process_has_failed_import(const struct pcs_policy_process *process);

/** Send a short last text, close the program's input, and give it a few seconds to end. Blocks. */
void pcs_policy_process_finish(struct pcs_policy_process *process, const char *text);

/** Kill whatever still runs. NULL is allowed. */
void pcs_policy_process_destroy(struct pcs_policy_process *process);

#endif
