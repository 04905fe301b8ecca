/*
 * YAML text as a tree of scalars, mappings and lists, each with its place.
 *
 * A text holds one document. An alias becomes a copy, and a merge key becomes the entries that it
 * names. Tags, duplicate keys and deep nesting are refused with their place.
 */
#ifndef PCS_TEXT_YAML_H
#define PCS_TEXT_YAML_H

#include <stddef.h>
#include <stdio.h>

#include "sim/base/text/error.h"

enum pcs_node_kind { PCS_NODE_SCALAR, PCS_NODE_MAPPING, PCS_NODE_LIST };

struct pcs_node {
    enum pcs_node_kind kind;
    struct pcs_place place;
    bool plain;                      /**< scalar without quotes: only these can be null */
    bool is_folded;                  /**< a plain scalar that was joined from several lines */
    bool is_override;                /**< pcs_node_put() was told so */
    bool is_of_format;               /**< a migration has stated it as a default; not copied */
    const struct pcs_node *replaced; /**< what the file had in place of this override; or NULL */
    struct pcs_node *key;            /**< scalar; in a mapping only */
    struct pcs_node *children;       /**< of a mapping or list, in the order of the text */
    struct pcs_node *next;           /**< the next child of the same parent */
    char text[];                     /**< of a scalar: UTF-8 without control characters */
};

/** Texts that have been read: the memory of their nodes. Starts zeroed. */
struct pcs_document {
    struct pcs_block *blocks;
};

/**
 * Read the file in @p path. Blocks. Relative names in it are relative to its folder.
 *
 * @return its root, which lives as long as the document; NULL with @p error, also for an empty file
 */
struct pcs_node *pcs_document_read(struct pcs_document *document, const char *path,
                                   struct pcs_error *error);

/** The same with another limit than that of the files which users write. */
struct pcs_node *pcs_document_read_limited(struct pcs_document *document, const char *path,
                                           size_t bytes_max, struct pcs_error *error);

/**
 * Read @p text, which is not from a file: messages call it @p name and give no line and column.
 * Relative names in it are relative to the current folder. Otherwise as pcs_document_read(), but
 * an empty text is a scalar.
 */
struct pcs_node *pcs_document_parse(struct pcs_document *document, const char *name,
                                    const char *text, struct pcs_error *error);

/** @return zeroed memory that lives as long as the document */
void *pcs_document_alloc(struct pcs_document *document, size_t size);

/** Release all that was read into the document. */
void pcs_document_fini(struct pcs_document *document);

/** @return the node at a path such as "collective.bytes" below @p root, or NULL */
struct pcs_node *pcs_node_at(const struct pcs_node *root, const char *path);

/**
 * Put a copy of @p value at @p path below @p root, in place of what is there, or at the end.
 * Mappings on the way are made. A number in the path, as in "of.1.value" or "of[1].value", selects
 * an existing item of a list, counted from 0.
 *
 * @return 0, or -1 with @p error: something on the way is no mapping
 */
int pcs_node_put(struct pcs_document *document, struct pcs_node *root, const char *path,
                 const struct pcs_node *value, bool is_override, struct pcs_error *error);

/** Make a node; its text is the first @p length bytes. */
struct pcs_node *pcs_node_create(struct pcs_document *document, enum pcs_node_kind kind,
                                 struct pcs_place place, const char *text, size_t length);

/** Put a scalar with another text in the place of the child at @p link. */
struct pcs_node *pcs_node_replace(struct pcs_document *document, struct pcs_node **link,
                                  const char *text);

/** Copy a node with all below it, but not its key. */
struct pcs_node *pcs_node_copy(struct pcs_document *document, const struct pcs_node *node,
                               bool is_override);

/** The same, but each copy keeps `is_override` and `replaced`. */
struct pcs_node *pcs_node_clone(struct pcs_document *document, const struct pcs_node *node);

/** Unlink the node at @p path, if there is one. */
void pcs_node_remove(struct pcs_node *root, const char *path);

int pcs_node_count(const struct pcs_node *node); /**< its children */

/** @return whether the node is YAML's null: nothing, "~" or "null", without quotes */
bool pcs_node_is_null(const struct pcs_node *node);

/** @return whether it is the word `none`, which turns a key off */
bool pcs_node_is_none(const struct pcs_node *node);

/** @return whether both have the same texts in the same order */
bool pcs_node_equals(const struct pcs_node *a, const struct pcs_node *b);

/** @return "a mapping", "a list", "a single value" or "no value" */
const char *pcs_node_kind_name(const struct pcs_node *node);

/** @return a remark for the refusal of a value that may have swallowed the next line, or "" */
const char *pcs_node_folding_hint(const struct pcs_node *node);

/** @return whether a value seems to have swallowed an item of a list that was indented too far */
bool pcs_node_joins_items(const struct pcs_node *node);

/** Check the kind of a node. @return 0, or -1 with @p error that says @p what was expected */
int pcs_node_expect(const struct pcs_node *node, enum pcs_node_kind kind, const char *what,
                    struct pcs_error *error);

/** Write a node on one line, as YAML reads it back. */
void pcs_node_print(const struct pcs_node *node, FILE *out);

/** Write a text in double quotes, as YAML reads it back; it has no control characters. */
void pcs_yaml_print_quoted(const char *text, FILE *out);

/** Remove the quotes that change nothing from a printed node, so that "solo" is solo. */
void pcs_yaml_drop_needless_quotes(char *text);

#endif
