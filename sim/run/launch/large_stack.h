/*
 * The ranks of SMPI have small stacks. Reading a scenario needs more, above all to import a log.
 */
#ifndef PCS_RUN_LARGE_STACK_H
#define PCS_RUN_LARGE_STACK_H

#include "sim/base/text/error.h"

/**
 * Call a function on a thread with a stack like that of a program, and wait for it. The function
 * must not call MPI or SimGrid.
 *
 * @return the function's result; or -1 with @p error if the thread could not be started
 */
int pcs_call_on_large_stack(int (*function)(void *context, struct pcs_error *error), void *context,
                            struct pcs_error *error);

#endif
