/*
 * The scenario of a run as a flat list of keys: "collective.kind" -> "solo".
 *
 * Items of a list are KEY[0], KEY[1], ...
 */
#ifndef PCS_YAML_KEYS_H
#define PCS_YAML_KEYS_H

#include <stdint.h>

#include "sim/base/yaml/yaml.h"

/** A stored file can be several times as long as the scenario from which it was written. */
#define PCS_STORED_BYTES_MAX ((size_t)1 << 24)

struct pcs_yaml_key {
    char *path, *text;
    int line, column; /**< of the value, from 1 */
};

struct pcs_yaml_keys {
    char *file; /**< name, for messages */
    struct pcs_yaml_key *items;
    int items_n;
};

/** Add all scalars below a node, which stands at @p path. */
void pcs_yaml_keys_flatten(const struct pcs_node *node, const char *path,
                           struct pcs_yaml_keys *keys);

/**
 * Read a file of one mapping. Blocks on the file.
 *
 * @param keys  for pcs_yaml_keys_fini(), whatever the result
 * @return 0, or -1 with the error filled
 */
int pcs_yaml_keys_read(const char *file, struct pcs_yaml_keys *keys, struct pcs_error *error);
/** The same from a text. */
int pcs_yaml_keys_parse(const char *text, struct pcs_yaml_keys *keys, struct pcs_error *error);
/** The same from a tree, which is NULL if the document @p name could not be read. */
int pcs_yaml_keys_take(const struct pcs_node *root, const char *name, struct pcs_yaml_keys *keys,
                       struct pcs_error *error);
void pcs_yaml_keys_fini(struct pcs_yaml_keys *keys);

/** Append a key; both texts are copied. */
void pcs_yaml_keys_add(struct pcs_yaml_keys *keys, const char *path, const char *text);

/** Replace the text of a key, or append the key. */
void pcs_yaml_keys_set(struct pcs_yaml_keys *keys, const char *path, const char *text);

/** Remove a key if it is there. */
void pcs_yaml_keys_remove(struct pcs_yaml_keys *keys, const char *path);

/** If the text of @p key is a mapping or a list, append the keys inside it. */
void pcs_yaml_keys_expand(struct pcs_yaml_keys *keys, const struct pcs_yaml_key *key);

/** @return the key of that path, or NULL */
const struct pcs_yaml_key *pcs_yaml_find(const struct pcs_yaml_keys *keys, const char *path);

/** @return the text of the key of that path, or @p otherwise */
const char *pcs_yaml_text(const struct pcs_yaml_keys *keys, const char *path,
                          const char *otherwise);

/**
 * A whole number from @p min to @p max; @p value keeps what it has when there is no such key.
 *
 * @return 0, or -1 with the error filled
 */
int pcs_yaml_count(const struct pcs_yaml_keys *keys, const char *path, uint64_t min, uint64_t max,
                   uint64_t *value, struct pcs_error *error);

#endif
