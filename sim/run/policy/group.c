#define _GNU_SOURCE /* environ, pipe2 */
#include "sim/run/policy/group.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* The guard survives the signals with which a policy may end its own children. */
#define GUARD_SCRIPT "trap '' HUP INT TERM; read -r line; kill -KILL 0"

/* @param leader  of the group to join; 0 begins a new one
 * @param streams  -1 stands for /dev/null */
static int spawn(pid_t *pid, const char *const *words, pid_t leader, const int streams[3])
{
    /* posix_spawn() promises not to write to the strings, but its prototype does not. */
    char *const *arguments;
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    sigset_t none, ignored;
    int error = 0;

    memcpy(&arguments, &words, sizeof arguments);
    sigemptyset(&none);
    sigemptyset(&ignored);
    sigaddset(&ignored, SIGPIPE);
    sigaddset(&ignored, SIGXFSZ);
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setsigdefault(&attributes, &ignored);
    posix_spawnattr_setpgroup(&attributes, leader);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF |
                                              POSIX_SPAWN_SETPGROUP);
    posix_spawn_file_actions_init(&actions);
    for (int i = 0; i < 3 && !error; i++)
        error = streams[i] < 0
                    ? posix_spawn_file_actions_addopen(&actions, i, "/dev/null", O_RDWR, 0)
                    : posix_spawn_file_actions_adddup2(&actions, streams[i], i);
    if (!error)
        error = posix_spawn(pid, words[0], &actions, &attributes, arguments, environ);
    posix_spawn_file_actions_destroy(&actions);
    posix_spawnattr_destroy(&attributes);
    if (error)
        *pid = 0;
    return error;
}

int pcs_guarded_group_start(struct pcs_guarded_group *group, const char *path, const int streams[3])
{
    static const char *const guard[] = {"/bin/sh", "-c", GUARD_SCRIPT, "pcollsim-guard", NULL};
    int ends[2];

    if (pipe2(ends, O_CLOEXEC) < 0)
        return errno;
    const int error = spawn(&group->guard, guard, 0, (const int[]){ends[0], -1, -1});
    close(ends[0]);
    if (error) {
        close(ends[1]);
        return error;
    }
    group->lifeline = ends[1];
    return spawn(&group->program, (const char *const[]){path, NULL}, group->guard, streams);
}

bool pcs_guarded_group_poll(struct pcs_guarded_group *group)
{
    /* waitpid() fails if our parent has had us ignore SIGCHLD, but only after the end. */
    if (!group->has_ended)
        group->has_ended = waitpid(group->program, &group->status, WNOHANG) != 0;
    return group->has_ended;
}

static void wait_for(pid_t pid)
{
    while (waitpid(pid, NULL, 0) < 0 && errno == EINTR)
        continue;
}

void pcs_guarded_group_end(struct pcs_guarded_group *group)
{
    if (group->guard == 0)
        return;
    kill(-group->guard, SIGKILL);
    if (group->program > 0 && !group->has_ended) {
        kill(group->program, SIGKILL); /* It may have left the group. */
        wait_for(group->program);
    }
    wait_for(group->guard);
    close(group->lifeline);
    *group = (struct pcs_guarded_group){.guard = 0};
}
