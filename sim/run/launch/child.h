/*
 * Run a program, without a shell, and keep what it says.
 */
#ifndef PCS_RUN_CHILD_H
#define PCS_RUN_CHILD_H

#include <stdatomic.h>
#include <stdbool.h>

struct pcs_child {
    const char *const *argv;     /**< ended by NULL; argv[0] is searched for in PATH */
    const char *folder;          /**< its working directory; NULL: ours */
    const atomic_bool *stop;     /**< once it is true, the child and all that it started are killed,
                                    also by another thread's word; or NULL */
    void (*poll)(void *context); /**< or NULL; is called often while a child with `stop` runs */
    void *context;
    bool keeps_stdout; /**< its stdout goes to the messages, too */
};

struct pcs_child_result {
    int exit_code;  /**< -1 when it was ended by a signal */
    int signal;     /**< 0 when it ended by itself */
    double cpu_s;   /**< processor time, with all that it has started and waited for */
    double memory;  /**< the most bytes that one of them has had */
    char *messages; /**< its stderr, ended by a zero byte; owned */
};

/**
 * Run a program and wait for its end. Its stdin is empty, its stdout goes nowhere. May be called
 * from several threads at once.
 *
 * @param result  filled on success; release with pcs_child_fini()
 * @return 0, or -1 when it could not be run (errno is set)
 */
int pcs_child_run(const struct pcs_child *child, struct pcs_child_result *result);

void pcs_child_fini(struct pcs_child_result *result);

#endif
