#include "sim/cli/messages.h"

#include <stdio.h>
#include <unistd.h>

static void print_message(const void *command, enum pcs_notice_kind kind, const char *text)
{
    if (kind == PCS_NOTICE_VERBATIM)
        fprintf(stderr, "%s\n", text);
    else
        fprintf(stderr, "pcollsim %s: %s\n", (const char *)command, text);
}

int pcs_cli_exit_code(const char *command, enum pcs_status status, const struct pcs_error *error)
{
    if (status != PCS_OK)
        print_message(command, PCS_NOTICE_OWN, error->text);
    return (int)status;
}

struct pcs_notices pcs_cli_notices(const char *command)
{
    return (struct pcs_notices){print_message, command};
}

static void print_progress(const void *noun, const struct pcs_progress_status *status)
{
    pcs_progress_line_write(status, noun, isatty(STDERR_FILENO), stderr);
}

static void erase_progress(const void *)
{
    if (isatty(STDERR_FILENO))
        pcs_progress_line_erase(stderr);
}

static void print_over_progress(const void *command, enum pcs_notice_kind kind, const char *text)
{
    flockfile(stderr);
    erase_progress(NULL);
    print_message(command, kind, text);
    funlockfile(stderr);
}

struct pcs_notices pcs_cli_notices_over_progress(const char *command, bool is_quiet)
{
    return (struct pcs_notices){is_quiet ? print_message : print_over_progress, command};
}

struct pcs_batch_display pcs_cli_progress(const char *noun, bool is_quiet)
{
    if (is_quiet)
        return (struct pcs_batch_display){.update = NULL};
    return (struct pcs_batch_display){print_progress, erase_progress, noun};
}
