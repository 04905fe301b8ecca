/*
 * The end of a program that lacks memory. Other threads may still be running, and a stream may need
 * memory, so the message is made with system calls alone.
 */
#define _GNU_SOURCE /* program_invocation_short_name */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/error.h"

static constexpr int DESCRIPTORS_MAX = 256;
static constexpr ssize_t COMMAND_SIZE = 512;

/** @return the program's arguments, each after a space; a long list ends with "..." */
static const char *read_arguments(char command[COMMAND_SIZE])
{
    const int descriptor = open("/proc/self/cmdline", O_RDONLY);
    const ssize_t length = read(descriptor, command, COMMAND_SIZE);

    if (length <= 0)
        return "";
    command[length - 1] = '\0';
    const size_t program = strlen(command);
    for (ssize_t i = 0; i < length - 1; i++)
        command[i] = (unsigned char)command[i] < ' ' ? ' ' : command[i];
    if (length == COMMAND_SIZE)
        memcpy(command + length - sizeof "...", "...", sizeof "...");
    return command + program;
}

/** Find the file that is being read. An inherited one is never closed on exec, as ours are. */
static void find_input(char path[PATH_MAX])
{
    for (int descriptor = DESCRIPTORS_MAX; !*path && descriptor > STDERR_FILENO; descriptor--) {
        struct stat status;
        char link[32];
        snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
        if (fcntl(descriptor, F_GETFD) == FD_CLOEXEC &&
            (fcntl(descriptor, F_GETFL) & O_ACCMODE) == O_RDONLY &&
            fstat(descriptor, &status) == 0 && S_ISREG(status.st_mode))
            (void)!readlink(link, path, PATH_MAX - 1);
    }
}

[[noreturn]] void pcs_exit_without_memory(void)
{
    char command[COMMAND_SIZE], input[PATH_MAX] = "", message[2 * PATH_MAX];

    find_input(input);
    snprintf(message, sizeof message, "%s%s: %s%sout of memory" PCS_MEMORY_REMEDY "\n",
             program_invocation_short_name, read_arguments(command), input, *input ? ": " : "");
    (void)!write(STDERR_FILENO, message, strlen(message));
    _exit(PCS_FAILED);
}
