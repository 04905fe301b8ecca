#include "sim/cli/output.h"

#include <string.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/cli/messages.h"

bool pcs_cli_is_stdout(const char *path)
{
    return path && (strcmp(path, "-") == 0 || pcs_path_descriptor(path) == STDOUT_FILENO);
}

int pcs_cli_write(const char *command, const char *path, pcs_print_function *print,
                  const void *context)
{
    struct pcs_error error = {.text = ""};
    const enum pcs_status status =
        pcs_cli_is_stdout(path) ? pcs_output_stream_write(stdout, path, print, context, &error)
                                : pcs_output_file_write(path, print, context, &error);

    return *error.text ? pcs_cli_exit_code(command, status, &error) : (int)status;
}

int pcs_cli_check_output(const char *command, const char *path, const char *signature,
                         const char *const *inputs, int inputs_n)
{
    struct pcs_error error;

    return pcs_cli_exit_code(
        command, pcs_output_file_check(path, signature, inputs, inputs_n, &error), &error);
}

int pcs_cli_check_distinct(const char *command, const char *first, const char *second)
{
    struct pcs_error error;

    return pcs_cli_exit_code(command, pcs_output_files_differ(first, second, &error), &error);
}
