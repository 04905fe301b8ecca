/*
 * The cause of a failure as a code, on which behaviour may depend. Messages are for people.
 */
#ifndef PCS_TEXT_FAILURE_H
#define PCS_TEXT_FAILURE_H

enum pcs_failure {
    PCS_FAILURE_RUN, /**< the scenario or the program, as far as is known */
    PCS_FAILURE_TIME_LIMIT,
    PCS_FAILURE_MEMORY,
    PCS_FAILURE_DISK,
    PCS_FAILURE_RESOURCES, /**< open files, threads or processes */
    PCS_FAILURES
};

/** @return the word under which a cause is stored */
const char *pcs_failure_name(enum pcs_failure failure);

/** @return the cause of that name; PCS_FAILURE_RUN for a name of a later release */
enum pcs_failure pcs_failure_find(const char *name);

enum pcs_failure pcs_failure_of_errno(int number);

/** Guess the cause from text, such as the output of a child process. */
enum pcs_failure pcs_failure_guess(const char *text);

/** @return whether the computer is the cause, so that the same run may succeed later */
static inline bool pcs_failure_is_transient(enum pcs_failure failure)
{
    return failure != PCS_FAILURE_RUN && failure != PCS_FAILURE_TIME_LIMIT;
}

#endif
