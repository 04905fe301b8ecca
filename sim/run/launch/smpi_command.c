#include "sim/run/launch/smpi_command.h"

#include <stdlib.h>
#include <string.h>

#include "platforms/simgrid/simgrid_options.h"
#include "sim/base/system/file.h"
#include "sim/base/system/output_file.h"
#include "sim/base/text/allocate.h"

#define LINE_BYTES_MAX (1 << 22)
#define OPTION_PREFIX "--cfg="

/* The words are: smpimain PROGRAM OPTION... PLATFORM ARGUMENT... */
static void take_word(struct pcs_smpi_command *command, const char *word)
{
    if (!command->program)
        command->program = word;
    else if (!command->platform && *word != '-')
        command->platform = word;
    if (strncmp(word, OPTION_PREFIX, strlen(OPTION_PREFIX)) == 0)
        pcs_simgrid_options_add(&command->options, word + strlen(OPTION_PREFIX));
}

void pcs_smpi_command_read(struct pcs_smpi_command *command)
{
    const struct pcs_source source = {.name = "/proc/self/cmdline"};
    struct pcs_error ignored;
    size_t length;

    *command = (struct pcs_smpi_command){.line = NULL};
    if (pcs_file_read(&source, LINE_BYTES_MAX, &command->words, &length, &ignored) < 0)
        return;
    command->line = PCS_NEW(char, length + 1);
    for (size_t i = 0; i + 1 < length; i++) {
        command->line[i] = command->words[i] ? command->words[i] : ' ';
        if (!command->words[i])
            take_word(command, command->words + i + 1);
    }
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
    const struct pcs_words no_config = {0};
    struct pcs_smpi_command command;

    pcs_smpi_command_read(&command);
    char *text = pcs_simgrid_options_join_stored(&command.options, &no_config);
    const enum pcs_status status = pcs_output_file_write(path, pcs_output_print_text, text, error);
    free(text);
    pcs_smpi_command_fini(&command);
    return status;
}
