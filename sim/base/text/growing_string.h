/*
 * A string that grows. Every sentence that holds a name, a label or a path is built in one, because
 * a name that is cut can read as the name of something else.
 */
#ifndef PCS_TEXT_GROWING_STRING_H
#define PCS_TEXT_GROWING_STRING_H

#include <stdarg.h>
#include <stddef.h>

/** Zero-initialised, it is empty. */
struct pcs_string {
    char *bytes; /**< owned; read it with pcs_string_text() */
    size_t length, capacity;
};

/** @return the text, which is valid until the string changes; never NULL */
const char *pcs_string_text(const struct pcs_string *string);

/** Append text that is formatted as by printf(). No argument may point into the string itself. */
void pcs_string_add(struct pcs_string *string, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void pcs_string_add_list(struct pcs_string *string, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));

/** Append bytes, which may include zeros. */
void pcs_string_add_bytes(struct pcs_string *string, const char *bytes, size_t n);

/** Replace the text. Here the arguments may point into the string. */
void pcs_string_set(struct pcs_string *string, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/** @return @p separator if the string has text already, and otherwise "" */
const char *pcs_string_separator(const struct pcs_string *string, const char *separator);

/** Release the string, which is then empty. */
void pcs_string_fini(struct pcs_string *string);

#endif
