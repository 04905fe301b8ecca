/*
 * Messages about bad input: where, what, and what was expected, on one line.
 */
#ifndef PCS_TEXT_ERROR_H
#define PCS_TEXT_ERROR_H

#include <errno.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>

#include "sim/base/text/failure.h"

/** How something has ended: the same numbers as the exit codes of programs. */
enum [[nodiscard]] pcs_status {
    PCS_OK = 0,
    PCS_FAILED = 1,    /**< it was tried, and has no result */
    PCS_BAD_INPUT = 2, /**< nothing was tried */
};

/** Where text came from: a file, or one --set option. */
struct pcs_source {
    const char *name; /**< as shown: "dir/file.yaml" or "--set key=value" */
    bool has_places;  /**< it is a file: line and column mean something to the reader */
    bool is_option;   /**< it is a text from the command line, or from the program */
    bool omits_files; /**< the files that it names are not opened, and need not exist */
};

/** A position in a source; line and column count from 1, 0: the whole source. */
struct pcs_place {
    const struct pcs_source *source;
    int line;
    int column;
};

/** Where and what is wrong. The text is for people, and code reads only the other members. A new
 *  message resets them. In a message that is too long, "..." takes the place of the middle. */
struct pcs_error {
    char text[1024]; /**< one line, no newline: "FILE:LINE:COLUMN: what, what was expected" */
    enum pcs_failure failure;
    const char *key;                 /**< the constant name of the key that is refused, or NULL */
    const struct pcs_source *source; /**< of the place, or NULL; it may have been released */
    size_t option_length;            /**< of the place that starts the text, if it is an option */
};

/** After writing a message: set the cause from the errno @p number. @return -1, always */
static inline int pcs_error_blame(struct pcs_error *error, int number)
{
    error->failure = pcs_failure_of_errno(number);
    return -1;
}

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

/** Write "message: " and the text of the errno @p number, which is the cause. @return -1, always */
int pcs_error_system(struct pcs_error *error, int number, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/** Report a lack of memory. @param file  that needed it, or NULL. @return -1, always */
int pcs_error_memory(struct pcs_error *error, const char *file);

/** Put "words: " before a message, which keeps its cause. @return -1, always */
int pcs_error_prefix(struct pcs_error *error, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/** Put "KEY: " before a message, and make that key its cause. @return -1, always */
static inline int pcs_error_blame_key(struct pcs_error *error, const char *key)
{
    pcs_error_prefix(error, "%s", key);
    error->key = key;
    return -1;
}

#ifdef __clang_analyzer__ /* it does not look into error.c, and would not know that it is -1 */
#define PCS_MINUS_ONE(call)                                                                        \
    ({                                                                                             \
        call;                                                                                      \
        -1;                                                                                        \
    })
#define pcs_error_set(...) PCS_MINUS_ONE(pcs_error_set(__VA_ARGS__))
#define pcs_error_at(...) PCS_MINUS_ONE(pcs_error_at(__VA_ARGS__))
#define pcs_error_system(...) PCS_MINUS_ONE(pcs_error_system(__VA_ARGS__))
#define pcs_error_memory(...) PCS_MINUS_ONE(pcs_error_memory(__VA_ARGS__))
#define pcs_error_prefix(...) PCS_MINUS_ONE(pcs_error_prefix(__VA_ARGS__))
#endif

/** Write "KEY: message" about the value of a key. @return -1, always */
#define pcs_error_about(error, key, ...)                                                           \
    ((void)pcs_error_set(error, __VA_ARGS__), pcs_error_blame_key(error, key))

/** The same without a position: "SOURCE: message". @return -1, always */
#define pcs_error_in(error, source, ...)                                                           \
    pcs_error_at(error, (struct pcs_place){source, 0, 0}, __VA_ARGS__)

/** Write a message as pcs_error_set() does, and evaluate to PCS_FAILED or to PCS_BAD_INPUT. */
#define PCS_FAIL(error, ...) ((void)pcs_error_set(error, __VA_ARGS__), (enum pcs_status)PCS_FAILED)
#define PCS_REFUSE(error, ...)                                                                     \
    ((void)pcs_error_set(error, __VA_ARGS__), (enum pcs_status)PCS_BAD_INPUT)

#define PCS_FAIL_SYSTEM(error, ...)                                                                \
    ((void)pcs_error_system(error, errno, __VA_ARGS__), (enum pcs_status)PCS_FAILED)
#define PCS_FAIL_MEMORY(error) ((void)pcs_error_memory(error, NULL), (enum pcs_status)PCS_FAILED)

/** @return whether a text is UTF-8 without line ends and other control characters */
bool pcs_text_is_line(const char *text);

/** A piece of the user's text, fit for a message: quoted and on one line. In a long one, "..."
 * takes the place of the middle, because names tend to differ at their ends. */
struct pcs_quoted {
    char text[272];
};

struct pcs_quoted pcs_quote(const char *text);

#endif
