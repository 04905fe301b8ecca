/*
 * A child whose messages go to a file in memory, which is read when it has ended.
 */
#define _GNU_SOURCE /* memfd_create, environ */
#include "sim/run/launch/child.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"

/* How often a child that may be stopped is looked at. */
#define LOOK_NS 2000000

/* The posix_spawn() of glibc 2.28, which the wheel supports, cannot change the directory, so a
 * shell does. */
static int spawn_in(const char *directory, pid_t *pid, const posix_spawn_file_actions_t *actions,
                    const posix_spawnattr_t *attributes, char *const *arguments)
{
    const char *const shell[] = {"/bin/sh", "-c", "CDPATH= cd -P -- \"$1\" && shift && exec \"$@\"",
                                 "sh", directory};
    const size_t shell_n = sizeof shell / sizeof *shell;
    size_t n = 0;

    /* A shell would report a missing program only by its exit code. */
    int error = pcs_path_find_program(directory, arguments[0], &(struct pcs_file_path){""});
    if (error)
        return error;
    while (arguments[n])
        n++;
    char **all = PCS_NEW(char *, shell_n + n + 1);
    memcpy(all, shell, sizeof shell);
    memcpy(&all[shell_n], arguments, n * sizeof *all);
    error = posix_spawn(pid, shell[0], actions, attributes, all, environ);
    free(all);
    return error;
}

/** Start the child. @return 0 or an errno */
static int start(const struct pcs_child *child, int messages, pid_t *pid)
{
    /* posix_spawn() promises not to write to the strings, but its prototype does not. */
    char *const *arguments;
    memcpy(&arguments, &child->argv, sizeof arguments);
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    sigset_t none;

    /* It hears all signals, whatever this thread holds back, and may lead a group of its own. */
    sigemptyset(&none);
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setflags(
        &attributes, (short)(POSIX_SPAWN_SETSIGMASK | (child->stop ? POSIX_SPAWN_SETPGROUP : 0)));
    posix_spawn_file_actions_init(&actions);
    int error = posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    if (!error)
        error = posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    if (!error)
        error = posix_spawn_file_actions_adddup2(&actions, messages, STDERR_FILENO);
    if (!error && child->keeps_stdout)
        error = posix_spawn_file_actions_adddup2(&actions, messages, STDOUT_FILENO);
    if (!error && child->folder)
        error = spawn_in(child->folder, pid, &actions, &attributes, arguments);
    else if (!error)
        error = posix_spawnp(pid, child->argv[0], &actions, &attributes, arguments, environ);
    posix_spawn_file_actions_destroy(&actions);
    posix_spawnattr_destroy(&attributes);
    return error;
}

static int wait_for(const struct pcs_child *child, pid_t pid, struct rusage *use)
{
    const struct timespec while_it_runs = {.tv_nsec = LOOK_NS};
    int status = 0;
    pid_t ended;

    while ((ended = wait4(pid, &status, child->stop ? WNOHANG : 0, use)) == 0 ||
           (ended < 0 && errno == EINTR)) {
        if (child->stop && *child->stop)
            kill(-pid, SIGKILL);
        if (child->poll)
            child->poll(child->context);
        if (child->stop)
            nanosleep(&while_it_runs, NULL);
    }
    return status;
}

static char *read_all(int file)
{
    const off_t length = lseek(file, 0, SEEK_END);
    char *text = length < 0 ? NULL : calloc(1, (size_t)length + 1);

    if (text && pread(file, text, (size_t)length, 0) == length)
        return text;
    free(text);
    return NULL;
}

int pcs_child_run(const struct pcs_child *child, struct pcs_child_result *result)
{
    const int messages = memfd_create("messages", MFD_CLOEXEC);
    struct rusage use = {0}; /* stays so where the system waits for children itself */
    pid_t pid;

    if (messages < 0)
        return -1;
    int error = start(child, messages, &pid);
    if (!error) {
        const int status = wait_for(child, pid, &use);
        *result = (struct pcs_child_result){
            .exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : -1,
            .signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0,
            .cpu_s = (double)(use.ru_utime.tv_sec + use.ru_stime.tv_sec) +
                     1e-6 * (double)(use.ru_utime.tv_usec + use.ru_stime.tv_usec),
            .memory = 1024.0 * (double)use.ru_maxrss,
            .messages = read_all(messages),
        };
        error = result->messages ? 0 : ENOMEM;
    }
    close(messages);
    errno = error;
    return error ? -1 : 0;
}

void pcs_child_fini(struct pcs_child_result *result)
{
    free(result->messages);
    *result = (struct pcs_child_result){0};
}
