/*
 * Messages about bad input: where, what, and what was expected, on one line.
 */
#ifndef PCS_TEXT_ERROR_H
#define PCS_TEXT_ERROR_H

#include <stdarg.h>
#include <stdbool.h>

#include "sim/base/text/failure.h"

/** How something has ended: the same numbers as the exit codes of programs. */
enum [[nodiscard]] pcs_status {
    PCS_OK = 0,
    PCS_FAILED = 1,    /**< it was tried, and has no result */
    PCS_BAD_INPUT = 2, /**< nothing was tried */
};

/** Where and what is wrong. In a message that is too long, "..." takes the place of the middle. */
struct pcs_error {
    char text[1024]; /**< one line, no newline: "FILE:LINE:COLUMN: what, what was expected" */
    enum pcs_failure failure; /**< writing a message resets it */
};

/** After writing a message: set the cause from the errno @p number. @return -1, always */
static inline int pcs_error_blame(struct pcs_error *error, int number)
{
    if (error->failure != PCS_FAILURE_MEMORY)
        error->failure = pcs_failure_of_errno(number);
    return -1;
}

/** Where text came from: a file, or one --set option. */
struct pcs_source {
    const char *name; /**< as shown: "dir/file.yaml" or "--set key=value" */
    bool has_places;  /**< it is a file: line and column mean something to the reader */
};

/** A position in a source; line and column count from 1, 0: the whole source. */
struct pcs_place {
    const struct pcs_source *source;
    int line;
    int column;
};

/** Any message that ends with "out of memory" or the text of ENOMEM gets this remedy and the cause
 * PCS_FAILURE_MEMORY. */
#define PCS_MEMORY_REMEDY                                                                          \
    "; raise the memory limit of the job or the shell (ulimit -v), or use a smaller input"

/** Write a message that needs no source; errno is kept. @return -1, always */
int pcs_error_set(struct pcs_error *error, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/** The same for a function that has variable arguments itself. */
void pcs_error_set_list(struct pcs_error *error, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));

/** Write "SOURCE:LINE:COLUMN: message" into @p error. @return -1, always */
int pcs_error_at(struct pcs_error *error, struct pcs_place place, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#ifdef __clang_analyzer__ /* it does not look into error.c, and would not know that it is -1 */
#define pcs_error_set(...)                                                                         \
    ({                                                                                             \
        pcs_error_set(__VA_ARGS__);                                                                \
        -1;                                                                                        \
    })
#define pcs_error_at(...)                                                                          \
    ({                                                                                             \
        pcs_error_at(__VA_ARGS__);                                                                 \
        -1;                                                                                        \
    })
#endif

/** The same without a position: "SOURCE: message". @return -1, always */
#define pcs_error_in(error, source, ...)                                                           \
    pcs_error_at(error, (struct pcs_place){source, 0, 0}, __VA_ARGS__)

/** Write a message as pcs_error_set() does, and evaluate to PCS_FAILED or to PCS_BAD_INPUT. */
#define PCS_FAIL(error, ...) ((void)pcs_error_set(error, __VA_ARGS__), (enum pcs_status)PCS_FAILED)
#define PCS_REFUSE(error, ...)                                                                     \
    ((void)pcs_error_set(error, __VA_ARGS__), (enum pcs_status)PCS_BAD_INPUT)

/** @return whether a text is UTF-8 without line ends and other control characters */
bool pcs_text_is_line(const char *text);

/** A piece of the user's text, fit for a message: quoted and on one line. In a long one, "..."
 * takes the place of the middle, because names tend to differ at their ends. */
struct pcs_quoted {
    char text[272];
};

struct pcs_quoted pcs_quote(const char *text);

#endif
