/*
 * The functions of sim/base/system/output_file.h for commands. Each prints its error and returns an
 * exit code. The path "-" means stdout, as does /dev/stdout.
 */
#ifndef PCS_CLI_OUTPUT_H
#define PCS_CLI_OUTPUT_H

#include "sim/base/system/output_file.h"

/** @param path  of an output, or NULL */
bool pcs_cli_is_stdout(const char *path);

int pcs_cli_write(const char *command, const char *path, pcs_print_function *print,
                  const void *context);

int pcs_cli_check_output(const char *command, const char *path, const char *signature,
                         const char *const *inputs, int inputs_n);

int pcs_cli_check_distinct(const char *command, const char *first, const char *second);

#endif
