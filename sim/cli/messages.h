/*
 * Prints the errors, notices and progress of the libraries on stderr.
 */
#ifndef PCS_CLI_MESSAGES_H
#define PCS_CLI_MESSAGES_H

#include "sim/base/text/error.h"
#include "sim/base/text/notice.h"
#include "sim/run/batch.h"

/** The words before the time that a long comparison announces. */
#define PCS_COMPARE_ANNOUNCEMENT "This will take about "

/** Print "pcollsim COMMAND: ERROR" unless @p status is PCS_OK. @return the exit code */
int pcs_cli_exit_code(const char *command, enum pcs_status status, const struct pcs_error *error);

/** @return a receiver that prints notices; it borrows @p command */
struct pcs_notices pcs_cli_notices(const char *command);

/**
 * @param noun  for the pieces of work, such as "runs"; NULL for a single one; borrowed
 * @return a display for a terminal or a log, which stays silent if @p is_quiet
 */
struct pcs_batch_display pcs_cli_progress(const char *noun, bool is_quiet);

/** @return a receiver that erases the line of that display before it prints a notice */
struct pcs_notices pcs_cli_notices_over_progress(const char *command, bool is_quiet);

#endif
