/*
 * A program in a process group that cannot outlive this process.
 *
 * A guard leads the group, and kills it when a pipe from this process closes. Signal handlers and
 * PR_SET_PDEATHSIG would not do: a run under SMPI ends by SIGKILL, and a policy may have children.
 */
#ifndef PCS_RUN_POLICY_GROUP_H
#define PCS_RUN_POLICY_GROUP_H

#include <sys/types.h>

/** Zero-initialised, it holds nothing. */
struct pcs_guarded_group {
    pid_t guard, program;
    int lifeline;   /**< the pipe to the guard, if there is one */
    bool has_ended; /**< the program has been waited for */
    int status;     /**< then as from waitpid() */
};

/**
 * Start the program at @p path without arguments. End the group also after a failure.
 *
 * @param streams  become its stdin, stdout and stderr
 * @return 0, or an errno
 */
int pcs_guarded_group_start(struct pcs_guarded_group *group, const char *path,
                            const int streams[3]);

/** @return whether the program has ended; this does not block */
bool pcs_guarded_group_poll(struct pcs_guarded_group *group);

/** Kill all members, and wait for the guard and the program. */
void pcs_guarded_group_end(struct pcs_guarded_group *group);

#endif
