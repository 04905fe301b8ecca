#include "sim/run/launch/smpi_command.h"

#include <stdlib.h>
#include <string.h>

#include "platforms/simgrid/simgrid_options.h"
#include "sim/base/system/output_file.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/smpi_line.h"

void pcs_smpi_command_read(struct pcs_smpi_command *command)
{
    *command = (struct pcs_smpi_command){};
    command->words = pcs_smpi_line_read(&command->length);
    if (!command->words)
        return;
    const struct pcs_smpi_line line = pcs_smpi_line_parse(command->words, command->length);
    command->program = line.program;
    command->platform = line.platform;
    pcs_simgrid_options_add(&command->options, pcs_or_exit(line.options));
    free(line.options);
    command->line = PCS_NEW(char, command->length + 1);
    for (size_t i = 0; i + 1 < command->length; i++)
        command->line[i] = command->words[i] ? command->words[i] : ' ';
    const char *hostfile = pcs_simgrid_options_find(&command->options, "smpi/hostfile");
    command->hostfile = hostfile && *hostfile ? hostfile : NULL;
}

void pcs_smpi_command_fini(struct pcs_smpi_command *command)
{
    free(command->line);
    free(command->words);
    pcs_words_fini(&command->options);
    *command = (struct pcs_smpi_command){.line = NULL};
}

enum pcs_status pcs_smpi_command_report_options(const char *path, struct pcs_error *error)
{
    const struct pcs_words no_config = {};
    struct pcs_smpi_command command;

    pcs_smpi_command_read(&command);
    char *text = pcs_simgrid_options_join_stored(&command.options, &no_config);
    const enum pcs_status status = pcs_output_file_write(path, pcs_output_print_text, text, error);
    free(text);
    pcs_smpi_command_fini(&command);
    return status;
}
