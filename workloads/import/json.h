/*
 * Reading JSON as a stream of tokens, however long the file is.
 *
 * Profiles in the wild are broken in ways that libraries refuse: raw control characters in strings,
 * decimal commas, ends that are missing. This reader takes them: it never fails, and whoever uses
 * it looks for what it needs.
 */
#ifndef PCS_WORKLOADS_IMPORT_JSON_H
#define PCS_WORKLOADS_IMPORT_JSON_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#define PCS_JSON_TEXT_MAX 255
#define PCS_JSON_BUFFER 65536

enum pcs_json_token {
    PCS_JSON_END, /**< of the file */
    PCS_JSON_OBJECT,
    PCS_JSON_OBJECT_END,
    PCS_JSON_ARRAY,
    PCS_JSON_ARRAY_END,
    PCS_JSON_KEY,
    PCS_JSON_STRING,
    PCS_JSON_WORD, /**< a number, true, false, null */
};

struct pcs_json {
    FILE *in;
    const char *next, *end; /**< what of the buffer is not read yet */
    /** Of the last key, string or word. A longer one is cut, and ends with "...". */
    char text[PCS_JSON_TEXT_MAX + 1];
    size_t lines;  /**< line ends passed so far */
    size_t length; /**< of text */
    char buffer[PCS_JSON_BUFFER];
};

/** @param in  borrowed, read from where it stands */
void pcs_json_init(struct pcs_json *json, FILE *in);

enum pcs_json_token pcs_json_next(struct pcs_json *json);

/** @return 1 if the token opens an object or an array, -1 if it closes one, and otherwise 0 */
static inline int pcs_json_depth_change(enum pcs_json_token token)
{
    return (token == PCS_JSON_OBJECT || token == PCS_JSON_ARRAY) -
           (token == PCS_JSON_OBJECT_END || token == PCS_JSON_ARRAY_END);
}

#endif
